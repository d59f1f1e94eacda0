package dev.postage.report.check.accept;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.BaselineFormatException;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.MessageCountsFormat;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.syntax.Escapes;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.baseline.syntax.SyntaxException;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.AcceptedGrowth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The costs that have been accepted since one baseline was saved. Each acceptance has a new file, so that branches
 * never touch the same one:
 *
 * <pre>
 * accept-version 1
 * scenario NAME
 * Postage-Accept: CAUSE up to AMOUNT more METRIC
 * messages DATA
 * </pre>
 *
 * <p>The amounts of all files add up. The last line is optional, and has the change of each message, in
 * {@link MessageCountsFormat}.
 *
 * @param folder where the baseline's further files are
 */
public record AcceptFiles(Path folder) {
    private static final String VERSION = "accept-version 1";
    private static final String ENDING = ".accept";
    private static final String COMMENT =
            "# Growth per message that is intended. Saving the baseline takes it over, and removes this file.\n";
    private static final int MAX_NAME_LENGTH = 60;
    private static final int RANDOM_DIGITS = 8;

    /** Those of the baseline with this name. */
    public static AcceptFiles of(Baselines baselines, String baseline) {
        return new AcceptFiles(baselines.folderOf(baseline));
    }

    /** Whether a file is named like these. */
    public static boolean isOne(Path file) {
        return file.toString().endsWith(ENDING);
    }

    /**
     * The baseline with the accepted costs added to its entries.
     *
     * @throws IOException if a file is damaged or cannot be read
     */
    public BaselineFile addedTo(BaselineFile baseline) throws IOException {
        SortedMap<String, Recorded> entries = new TreeMap<>(baseline.scenarios());
        for (Path file : files()) {
            try {
                List<Line> lines = linesOf(file);
                entries.computeIfPresent(
                        scenarioOf(lines), (_, entry) -> accepting(entry, lines.subList(2, lines.size())));
            } catch (SyntaxException e) {
                throw damaged(file, e);
            }
        }
        return new BaselineFile(baseline.name(), baseline.exists(), entries);
    }

    private static Recorded accepting(Recorded entry, List<Line> lines) {
        Map<String, Counts> causes = new TreeMap<>();
        Optional<MessageCounts> messages = Optional.empty();
        for (Line line : lines) {
            if (line.text().startsWith("messages ")) {
                messages = Optional.of(MessageCountsFormat.parse(line.values()));
            } else {
                Optional<AcceptLine> accepted = AcceptLine.parse("", line.text());
                Counts amount = accepted.flatMap(each -> AcceptedGrowth.amountOf(each, entry.figures()))
                        .orElseThrow(() -> line.damaged(Line.quote(line.text()) + " is not like '" + AcceptLine.KEY
                                + ": shop.Sku#valid up to 3 more objects'"));
                causes.merge(accepted.orElseThrow().cause(), amount, Counts::plus);
            }
        }
        return entry.accepting(causes, messages);
    }

    /**
     * Writes a new file, and returns it.
     *
     * @throws IOException if it cannot be written
     */
    public Path add(Judged judged, AcceptedGrowth growth) throws IOException {
        List<String> lines = new ArrayList<>(List.of(VERSION, "scenario " + Escapes.escapeLast(judged.scenario())));
        lines.addAll(growth.lines(judged.cost().figures()));
        growth.messages().ifPresent(changes -> lines.add("messages " + MessageCountsFormat.format(changes)));
        String cause = growth.causes().keySet().iterator().next().replaceFirst("^[^#]*\\.(?=[^.#]*#)", "");
        String name = cause.replace('#', '.').replaceAll("[^A-Za-z0-9._-]", "_");
        // equal text may stand for two edits, whose amounts must both count
        String unique = UUID.randomUUID().toString().substring(0, RANDOM_DIGITS);
        Path file = folder.resolve(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)) + "-" + unique + ENDING);
        Files.createDirectories(folder);
        OutputFile.write(file, COMMENT + String.join("\n", lines) + "\n");
        return file;
    }

    /**
     * Deletes the files of scenarios whose entries have been saved again or removed, and returns their number.
     *
     * @throws IOException if a file is damaged or cannot be deleted
     */
    public int remove(Predicate<String> scenarios) throws IOException {
        int removed = 0;
        for (Path file : files()) {
            try {
                if (scenarios.test(scenarioOf(linesOf(file)))) {
                    Files.delete(file);
                    removed++;
                }
            } catch (SyntaxException e) {
                throw damaged(file, e);
            }
        }
        return removed;
    }

    /**
     * All the files, sorted.
     *
     * @throws IOException if the folder cannot be listed
     */
    public List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(AcceptFiles::isOne).sorted().toList();
        }
    }

    private static List<Line> linesOf(Path file) throws IOException {
        return Line.split(TextFile.read(file)).stream()
                .filter(line -> !line.isComment())
                .toList();
    }

    private static String scenarioOf(List<Line> lines) {
        Line first = lines.isEmpty() ? new Line(1, "") : lines.getFirst();
        if (!first.text().equals(VERSION)) {
            throw first.unsupported("the file does not begin with '" + VERSION + "'");
        }
        if (lines.size() < 2 || !lines.get(1).text().startsWith("scenario ")) {
            throw first.damaged("the line 'scenario NAME' must follow this one");
        }
        return lines.get(1).values().rest();
    }

    private static IOException damaged(Path file, SyntaxException e) {
        return new BaselineFormatException(file.toString(), e);
    }
}
