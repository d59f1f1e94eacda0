package dev.postage.report.config;

import dev.postage.report.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds an entry to the scenarios of a configuration as a person would, so that its comments and layout stay. */
public final class ScenarioAppender {
    private static final String SCENARIOS = "scenarios";

    private final Path file;
    private final String name;
    private final List<String> lines;
    private final String lineBreak;
    private final YamlMapping top;
    private final Configuration configuration;

    private ScenarioAppender(Path file, String text, String lineBreak) throws ConfigurationException {
        this.file = file;
        this.name = file.getFileName().toString();
        this.lines = text.lines().toList();
        this.lineBreak = lineBreak;
        this.top = YamlReader.read(name, text);
        this.configuration = parse(top);
    }

    /**
     * Reads the file.
     *
     * @throws ConfigurationException if it is invalid, or its scenarios are not a list with dashes
     * @throws IOException if it cannot be read
     */
    public static ScenarioAppender of(Path file) throws ConfigurationException, IOException {
        String text = TextFile.read(file);
        boolean ofWindows = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains("\r");
        ScenarioAppender appender = new ScenarioAppender(file, text, ofWindows ? "\r\n" : "\n");
        if (!appender.firstLineOfList().strip().startsWith("-")) {
            throw appender.top.errorAt(
                    SCENARIOS,
                    "init can only add to a list in which each scenario begins with a dash. Add this one by hand, or replace the file with --force");
        }
        return appender;
    }

    /**
     * Reads back a text that is to replace a configuration.
     *
     * @throws ConfigurationException if it is invalid
     */
    public static void requireValid(Path file, String text) throws ConfigurationException {
        var _ = new ScenarioAppender(file, text, "\n");
    }

    private Configuration parse(YamlMapping root) throws ConfigurationException {
        return new ConfigurationReader(file, Optional.empty()).configuration(root);
    }

    private String firstLineOfList() {
        return lines.get(top.entries().get(SCENARIOS).value().position().line() - 1);
    }

    /** The file as it is. */
    public Configuration configuration() {
        return configuration;
    }

    /**
     * The text with one more entry.
     *
     * @param entry its lines, of which the first begins with the dash
     * @throws ConfigurationException if the result would be invalid
     */
    public String with(List<String> entry) throws ConfigurationException {
        String indent = firstLineOfList().substring(0, firstLineOfList().indexOf('-'));
        List<String> all = new ArrayList<>(lines);
        all.addAll(
                endOfList(indent.length()),
                entry.stream().map(line -> indent + line).toList());
        // the default number depends on the kinds of scenarios, and a baseline only holds for one
        long messages = configuration.defaults().messages();
        if (parse(YamlReader.read(name, String.join("\n", all))).defaults().messages() != messages) {
            // the key may come after the new entry
            Position key = YamlReader.read(name, String.join("\n", all))
                    .entries()
                    .get("schema")
                    .key();
            all.add(key.line() - 1, " ".repeat(key.column() - 1) + "messages: " + messages);
        }
        return String.join(lineBreak, all) + lineBreak;
    }

    /** The index after its last line. A comment that is indented no further than the dashes belongs to what follows. */
    private int endOfList(int indent) {
        int start = top.entries().get(SCENARIOS).key().line();
        int end = top.entries().values().stream()
                .mapToInt(entry -> entry.key().line() - 1)
                .filter(index -> index >= start)
                .min()
                .orElse(lines.size());
        while (lines.get(end - 1).matches("\\s*|\\.\\.\\.\\s*| {0," + indent + "}#.*")) {
            end--;
        }
        return end;
    }
}
