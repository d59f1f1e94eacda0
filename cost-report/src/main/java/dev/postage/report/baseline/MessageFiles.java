package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.baseline.syntax.SyntaxException;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.MessageCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps the cost of each message beside a baseline, in a file for each scenario, because nobody can review them:
 *
 * <pre>
 * messages-version 1
 * steady INSTRUCTIONS
 * messages DATA
 * </pre>
 *
 * <p>{@code steady} is the total of the entry that the file belongs to, and {@link MessageCountsFormat} describes DATA.
 *
 * @param folder the folder of one baseline's files
 */
record MessageFiles(Path folder) {
    private static final String VERSION = "messages-version 1";
    private static final String COMMENT = "# What each message costs. Postage writes this file with the baseline.\n";
    private static final String ENDING = ".messages";

    /**
     * Gives each entry its messages. It gets none if their file is missing, or was saved with another cost.
     *
     * @throws IOException if a file is damaged or cannot be read
     */
    SortedMap<String, Recorded> complete(SortedMap<String, Recorded> entries) throws IOException {
        SortedMap<String, Recorded> completed = new TreeMap<>(entries);
        for (Map.Entry<String, Recorded> each : completed.entrySet()) {
            Path file = file(each.getKey());
            Recorded entry = each.getValue();
            if (Files.exists(file)) {
                each.setValue(entry.with(entry.breakdown().withMessages(read(file, entry))));
            }
        }
        return completed;
    }

    private static Optional<MessageCounts> read(Path file, Recorded entry) throws IOException {
        try {
            List<Line> lines = Line.split(TextFile.read(file)).stream()
                    .filter(line -> !line.isComment())
                    .toList();
            if (!lines.isEmpty() && !lines.getFirst().text().equals(VERSION)) {
                throw lines.getFirst().unsupported("the file does not begin with '" + VERSION + "'");
            }
            if (lines.size() != 3) {
                throw new Line(Math.max(1, lines.size()), "")
                        .cutOff("the file needs the lines 'steady' and 'messages'");
            }
            long steady = lines.get(1).values().number(-Fields.MAX_NUMBER);
            MessageCounts messages = MessageCountsFormat.parse(lines.get(2).values());
            return steady == entry.figures().steady().instructions() ? Optional.of(messages) : Optional.empty();
        } catch (SyntaxException e) {
            throw new BaselineFormatException(file.toString(), e);
        }
    }

    /** Writes the messages of the entries that are not as they were, and deletes the files of those that have none. */
    void write(SortedMap<String, Recorded> entries, SortedMap<String, Recorded> earlier) throws IOException {
        for (String scenario : earlier.keySet()) {
            if (!entries.containsKey(scenario)) {
                Files.deleteIfExists(file(scenario));
            }
        }
        for (Map.Entry<String, Recorded> each : entries.entrySet()) {
            Optional<MessageCounts> messages = each.getValue().breakdown().messages();
            long steady = each.getValue().figures().steady().instructions();
            Recorded old = earlier.get(each.getKey());
            if (messages.isEmpty()) {
                Files.deleteIfExists(file(each.getKey()));
            } else if (old == null
                    || !old.breakdown().messages().equals(messages)
                    || old.figures().steady().instructions() != steady) {
                Files.createDirectories(folder);
                OutputFile.write(
                        file(each.getKey()),
                        COMMENT + VERSION + "\nsteady " + steady + "\nmessages "
                                + MessageCountsFormat.format(messages.get()) + "\n");
            }
        }
    }

    private Path file(String scenario) {
        return folder.resolve(Baselines.fileName(scenario) + ENDING);
    }
}
