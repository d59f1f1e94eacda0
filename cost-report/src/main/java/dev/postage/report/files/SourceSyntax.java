package dev.postage.report.files;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What Java, Kotlin, Groovy and Scala have in common, as far as it can be told without parsing them. */
public final class SourceSyntax {
    /** Kotlin may quote a part in backticks, and Scala may declare a package in several steps. */
    private static final Pattern PACKAGE =
            Pattern.compile("(?<![\\w.`$])package\\s+(?!object\\b)([\\p{L}\\p{N}_$.`]+)");

    private static final Pattern COMMENT_OR_TEXT = Pattern.compile("//[^\\r\\n]*+|(?s:/\\*.*?\\*/|\"\"\".*?\"\"\")"
            + "|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'");

    private SourceSyntax() {}

    public static boolean isSource(String fileName) {
        return Stream.of(".java", ".kt", ".groovy", ".scala").anyMatch(fileName::endsWith);
    }

    /** The same text with spaces in place of its comments and literals, so that all else keeps its position. */
    public static String codeOf(String text) {
        return COMMENT_OR_TEXT.matcher(text).replaceAll(found -> blank(found.group()));
    }

    private static String blank(String text) {
        return Stream.of(text.split("\n", -1))
                .map(line -> " ".repeat(line.length()))
                .collect(Collectors.joining("\n"));
    }

    public static Stream<MatchResult> commentsIn(String text) {
        return COMMENT_OR_TEXT
                .matcher(text)
                .results()
                .filter(found -> found.group().startsWith("/"));
    }

    /** The package that a file declares; empty for the unnamed one. */
    public static String packageOf(String fileName, String text) {
        Stream<String> parts = PACKAGE.matcher(codeOf(text))
                .results()
                .map(found -> found.group(1).replace("`", ""));
        return fileName.endsWith(".scala")
                ? parts.collect(Collectors.joining("."))
                : parts.findFirst().orElse("");
    }
}
