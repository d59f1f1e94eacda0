package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.cost.suite.OutsideWork;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a suite's baseline, by unfolding what {@link SuiteFileWriter} writes into the sections that version 4 has. */
final class SuiteFileReader {
    private static final Pattern SEPARATOR = Pattern.compile(SuiteFileWriter.SEPARATOR, Pattern.LITERAL);
    private static final Pattern EARLIER_VERSION = Pattern.compile("baseline-version ([5-9])");

    private final SuiteLines more = new SuiteLines();
    /** A merge may leave several, each of which was accepted. */
    private final List<OutsideWork> outside = new ArrayList<>();

    private final List<Line> drift = new ArrayList<>();
    private final Map<String, List<Line>> entries = new LinkedHashMap<>();
    private final Set<String> duplicates = new HashSet<>();
    /** The version of the file. Those up to 4 count as 4, into which they are converted. */
    private int version = 4;

    private boolean complete;
    private boolean resourcesListed;
    private boolean strict;

    /** The same file in version 4, without what has been read here. A file of an earlier version stays as it is. */
    List<Line> unfold(List<Line> file) {
        List<Line> lines = file.stream().filter(line -> !line.isComment()).toList();
        if (!lines.isEmpty() && lines.get(0).text().matches("baseline-version [1-4]|postage tests 1")) {
            return file;
        }
        String first = lines.isEmpty() ? "" : lines.get(0).text();
        Matcher earlier = EARLIER_VERSION.matcher(first);
        version = earlier.matches() ? Integer.parseInt(earlier.group(1)) : 10;
        Header.read(lines, earlier.matches() ? first : SuiteFileWriter.VERSION);
        int shared = lines.stream().map(Line::text).toList().indexOf(BaselineWriter.SHARED);
        if (shared < 0) {
            throw lines.getLast().cutOff("the final section 'all scenarios' is missing");
        }
        lines.subList(Header.LINES, shared).forEach(this::add);
        List<Line> unfolded = new ArrayList<>(List.of(lines.get(0).with(BaselineWriter.VERSION), lines.get(1)));
        entries.values().forEach(unfolded::addAll);
        unfolded.addAll(lines.subList(shared, lines.size()));
        return unfolded;
    }

    private void add(Line line) {
        switch (line.fields().word()) {
            case "scenario" -> addEntry(line);
            case "inventory" -> complete = line.text().equals(SuiteFileWriter.COMPLETE);
            case SuiteLines.CODE, SuiteLines.UNLOADED -> more.readMethod(line);
            case "resources" -> resourcesListed = line.text().equals(SuiteFileWriter.LISTED);
            case SuiteLines.RESOURCE -> more.readResource(line);
            case SuiteLines.OUTSIDE -> outside.add(SuiteLines.outside(line));
            case Drift.KIND -> drift.add(line);
            default -> readGate(line);
        }
    }

    private void readGate(Line line) {
        strict = line.text().equals(SuiteFileWriter.STRICT);
        if (!strict && !line.text().equals(SuiteFileWriter.DEFAULT)) {
            throw line.damaged("expected 'scenario', 'code', 'drift', 'gate default' or 'gate strict' but found "
                    + Line.quote(line.text()));
        }
    }

    /** If two branches have rewritten an entry, a merge keeps both lines. Each cost was accepted, so the higher one counts. */
    private void addEntry(Line line) {
        String[] parts = SEPARATOR.split(line.text(), -1);
        List<Line> section = IntStream.range(0, parts.length)
                .mapToObj(part -> line.with((part == 0 ? "" : "  ") + parts[part]))
                .toList();
        String name = section.getFirst().values().rest();
        entries.merge(name, section, (one, other) -> {
            duplicates.add(name);
            return ownInstructions(one) >= ownInstructions(other) ? one : other;
        });
    }

    private static long ownInstructions(List<Line> section) {
        long runs = 1;
        long total = 0;
        for (Line line : section) {
            Fields fields = line.fields();
            switch (fields.word()) {
                case "messages" -> runs = fields.number(1);
                case "steady" -> total += fields.total(runs);
                case SuiteLines.ONE_TIME -> total -= fields.number(0);
                default -> {}
            }
        }
        return total / runs;
    }

    /** As {@link SuiteLines#read}. */
    boolean read(Line line) {
        return more.read(line, /* ownThread= */ version < 5);
    }

    /** What has been read, together with the entries of the same file. */
    SavedSuite suite(BaselineFile file) {
        Map<String, SavedSuite.Details> details = more.details();
        if (version < 10) {
            // these digests leave out feature files, and data outside the default folders
            details.replaceAll((_, known) -> known.withData(known.input().data().map(SavedTestData.PARTIAL::concat)));
        }
        SavedRows rows = new SavedRows(file, details, Drift.read(drift), duplicates);
        SavedCode code = more.code(complete, resourcesListed);
        return new SavedSuite(rows, code, strict, outside.stream().reduce(OutsideWork::max));
    }
}
