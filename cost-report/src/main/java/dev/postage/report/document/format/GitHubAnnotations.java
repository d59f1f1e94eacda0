package dev.postage.report.document.format;

import dev.postage.report.document.section.comparison.Annotation;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the lines that broke a limit or earned a notice as workflow commands, which GitHub Actions shows in the diff of a pull request. */
public final class GitHubAnnotations {
    /** GitHub shows this many errors of a step, and as many warnings and notices. */
    private static final int MOST = 10;

    /** The runner trims a line before it looks for the colons. */
    private static final Pattern COMMAND = Pattern.compile("(?m)^([\\h\\f\\x0B\\x1C-\\x1F]*):(?=:)");

    /** The runner still accepts its older syntax, anywhere in a line. */
    private static final String OLDER_COMMAND = "##[";

    private GitHubAnnotations() {}

    /** An error for the first line of each failure, warnings for the others, then the notices. Each command ends with a line feed. */
    public static String render(Result report, SourceLookup sources) {
        List<Annotation> annotations = LineAnnotations.of(report);
        return Stream.of(Annotation.Level.values())
                .flatMap(level -> annotations.stream()
                        .filter(annotation -> annotation.level() == level)
                        .limit(MOST))
                .map(annotation -> command(annotation, sources))
                .collect(Collectors.joining());
    }

    /** Inserts a space wherever the runner would take a part of the text for a workflow command. */
    public static String withoutCommands(String text) {
        return COMMAND.matcher(text).replaceAll("$1: ").replace(OLDER_COMMAND, "## [");
    }

    private static String command(Annotation annotation, SourceLookup sources) {
        String place = sources.find(
                        annotation.place().className(), annotation.place().file())
                .map(path ->
                        "file=" + property(path) + ",line=" + annotation.place().line() + ",")
                .orElse("");
        return "::" + annotation.level().command() + " " + place + "title=" + property(annotation.title()) + "::"
                + message(String.join("\n", annotation.sentences())) + "\n";
    }

    private static String property(String text) {
        return message(text).replace(":", "%3A").replace(",", "%2C");
    }

    /**
     * Escapes a message. A build tool may put something in front of the line, and then the runner tries the older
     * syntax on it.
     */
    private static String message(String text) {
        return text.replace("%", "%25")
                .replace("\r", "%0D")
                .replace("\n", "%0A")
                .replace(OLDER_COMMAND, "## [");
    }
}
