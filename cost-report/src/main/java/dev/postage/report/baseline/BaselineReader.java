package dev.postage.report.baseline;

import dev.postage.report.baseline.legacy.LegacyBaselines;
import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.baseline.syntax.SyntaxException;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads the format that {@link BaselineWriter} describes. Files of earlier versions are converted first. */
final class BaselineReader {
    private final SortedMap<String, EntrySection> scenarios = new TreeMap<>();
    private final EntrySection shared = new EntrySection(new Line(1, BaselineWriter.SHARED));
    private final Columns columns;
    private final boolean converted;
    private final Line last;
    private EntrySection current = shared;

    /** @param readElsewhere receives each line after the header, and returns whether it has consumed it */
    private BaselineReader(List<Line> file, Predicate<Line> readElsewhere) {
        List<Line> lines = LegacyBaselines.upgrade(file);
        columns = Header.read(lines, BaselineWriter.VERSION);
        lines.subList(Header.LINES, lines.size()).stream()
                .filter(readElsewhere.negate())
                .forEach(this::add);
        converted = !file.contains(lines.getFirst());
        last = file.getLast();
    }

    /**
     * The entries of a file, by scenario.
     *
     * @throws BaselineFormatException if the file is damaged, not a baseline, or too new for this release
     * @throws IOException if it cannot be read
     */
    static SortedMap<String, Recorded> read(Path file) throws IOException {
        return TextFile.parse(file, text -> read(file.toString(), text));
    }

    /** The entries of a file that may be missing or damaged, in which case there are none. */
    static SortedMap<String, Recorded> readOrEmpty(Path file) {
        try {
            return Files.isRegularFile(file) ? read(file) : new TreeMap<>();
        } catch (IOException _) {
            return new TreeMap<>();
        }
    }

    /** @param file its name in error messages */
    static SortedMap<String, Recorded> read(String file, String text) throws BaselineFormatException {
        SortedMap<String, Recorded> entries = parse(
                file, text, lines -> new BaselineReader(lines, _ -> false).entries(BaselineReader::isFromThisVersion));
        entries.replaceAll((_, entry) -> EntryMigration.of(entry));
        return entries;
    }

    /** Like {@link #read(Path)}, for the file of a {@link SuiteBaseline}. */
    static SavedSuite readSuite(String name, Path file) throws IOException {
        return TextFile.parse(file, text -> readSuite(name, file.toString(), text));
    }

    static SavedSuite readSuite(String name, String file, String text) throws BaselineFormatException {
        return parse(file, text, lines -> {
            SuiteFileReader more = new SuiteFileReader();
            return more.suite(new BaselineFile(name, true, ofSuite(lines, more).entries(_ -> true)));
        });
    }

    /** Whether the conditions were recorded by a release that writes the current version, judging by a scenario's own. */
    private static boolean isFromThisVersion(RunMetadata stored) {
        return stored.fingerprint().agentVersion().isPresent()
                && !stored.markers().converted();
    }

    /**
     * The conditions below {@code all scenarios}, which a file has even if it has no entries.
     *
     * @throws IOException if the file is damaged or cannot be read
     */
    static Fingerprint sharedConditions(Path file) throws IOException {
        Function<List<Line>, Fingerprint> conditions = lines ->
                Settings.metadata(ofSuite(lines, new SuiteFileReader()).shared).fingerprint();
        return TextFile.parse(file, text -> parse(file.toString(), text, conditions));
    }

    private static BaselineReader ofSuite(List<Line> lines, SuiteFileReader suite) {
        return new BaselineReader(suite.unfold(lines), suite::read);
    }

    private static <T> T parse(String file, String text, Function<List<Line>, T> reader)
            throws BaselineFormatException {
        try {
            List<Line> lines = Line.split(text);
            boolean unfinished = lines.size() > 1
                    && !text.substring(text.lastIndexOf('\n') + 1).isBlank();
            return unfinished ? withUnfinishedLine(lines, reader) : reader.apply(lines);
        } catch (SyntaxException e) {
            throw new BaselineFormatException(file, e);
        }
    }

    /**
     * Parses the lines, and reports a truncated file. Some editors drop the final line feed, so its absence only
     * suggests truncation if the last line has a problem too.
     */
    private static <T> T withUnfinishedLine(List<Line> lines, Function<List<Line>, T> reader) {
        Line last = lines.getLast();
        T result;
        try {
            result = reader.apply(lines);
        } catch (SyntaxException e) {
            throw e.line() == last.number() ? last.cutOff(e.problem()) : e;
        }
        if (last.fields().word().equals("limits")) {
            // the rest of a cut line would be valid, and would let the growth of the lost limits pass
            throw last.cutOff("the file ends in the middle of its 'limits' line");
        }
        return result;
    }

    /** @param hadUnit whether an entry with these conditions must have been saved with the condition {@code unit} */
    private SortedMap<String, Recorded> entries(Predicate<RunMetadata> hadUnit) {
        SortedMap<String, Recorded> entries = new TreeMap<>();
        Function<EntrySection, Settings> settings = Settings.reader(shared, columns);
        // frees each section's lines as its entry is made
        while (!scenarios.isEmpty()) {
            String name = scenarios.firstKey();
            entries.put(name, new EntryReader(scenarios.remove(name), settings).read());
        }
        // the unit is the last line of a file, so any cut loses it
        entries.forEach((name, entry) -> {
            Map<String, String> conditions = entry.fingerprint().entries();
            if (!converted && hadUnit.test(entry.metadata()) && !conditions.containsKey(Fingerprint.UNIT)) {
                throw last.cutOff("the file ends without a 'condition unit' line for " + Line.quote(name));
            }
        });
        return entries;
    }

    private void add(Line line) {
        Fields fields = line.fields();
        if (Character.isWhitespace(line.text().charAt(0))) {
            if (current.equals(shared) && !Settings.KINDS.contains(fields.word())) {
                throw line.damaged(Line.quote(line.text().strip()) + " must follow a 'scenario NAME' line");
            }
            current.add(line);
        } else if (line.text().equals(BaselineWriter.SHARED)) {
            current = shared;
        } else if (fields.word().equals("scenario")) {
            if (!current.equals(shared)) {
                current.close();
            }
            current = new EntrySection(line);
            EntrySection earlier = scenarios.putIfAbsent(fields.rest(), current);
            if (earlier != null) {
                throw line.repeats(line.text(), earlier.heading());
            }
        } else {
            throw line.damaged(Line.quote(line.text()) + " is neither indented nor 'scenario NAME' or 'all scenarios'");
        }
    }
}
