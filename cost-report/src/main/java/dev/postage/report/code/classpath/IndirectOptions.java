package dev.postage.report.code.classpath;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the JVM options that are not on the command line itself, but in {@code @argfiles} or in variables such as
 * {@code JAVA_TOOL_OPTIONS}.
 */
public final class IndirectOptions {
    /** Possessive, because class paths are long. */
    private static final Pattern QUOTED =
            Pattern.compile("(?s:\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|'[^'\\\\]*+(?:\\\\.[^'\\\\]*+)*+')");

    /** A comment, or a word: anything but white space outside quotes. */
    private static final Pattern PART = Pattern.compile("#.*+|(?:" + QUOTED + "|[^\\s\"'#]++)++");

    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private IndirectOptions() {}

    /**
     * The options, with each {@code @argfile} replaced by its content.
     *
     * @param directory what names are relative to
     */
    public static List<String> expanded(List<String> options, Path directory) {
        return options.stream().flatMap(option -> expanded(option, directory)).toList();
    }

    /** Whether the JVM reads options from this environment variable. */
    public static boolean isVariable(String name) {
        return VARIABLES.contains(name);
    }

    /** The options in those environment variables. */
    public static List<String> inVariables(Map<String, String> environment) {
        return VARIABLES.stream()
                .flatMap(name -> words(environment.getOrDefault(name, "")))
                .toList();
    }

    private static Stream<String> expanded(String option, Path directory) {
        if (!option.startsWith("@") || option.startsWith("@@")) {
            return Stream.of(option);
        }
        try {
            // malformed bytes do not matter, because flags are ASCII
            return words(
                    new String(Files.readAllBytes(directory.resolve(option.substring(1))), StandardCharsets.UTF_8));
        } catch (IOException | InvalidPathException _) {
            // the launcher will report the unreadable file
            return Stream.of(option);
        }
    }

    private static Stream<String> words(String text) {
        return PART.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(part -> !part.startsWith("#"))
                .map(part ->
                        QUOTED.matcher(part).replaceAll(quoted -> Matcher.quoteReplacement(unquoted(quoted.group()))));
    }

    /** A backslash escapes the next character, or continues the word after the next line's indentation. */
    private static String unquoted(String quoted) {
        return quoted.substring(1, quoted.length() - 1).replaceAll("\\\\(?:\\R\\s*|(.))", "$1");
    }
}
