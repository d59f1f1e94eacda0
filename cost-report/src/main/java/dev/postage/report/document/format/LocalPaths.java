package dev.postage.report.document.format;

import java.util.Collection;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the folders of this machine out of a comment, whose readers have no use for them. */
public final class LocalPaths {
    private static final String SEPARATOR = "(?:/|\\\\|&#92;)";

    /** An entity ends in a semicolon, which otherwise ends a path. */
    private static final String NAME = "(?:(?!&#92;)&#[0-9]++;|[^\\s/\\\\`<|'\"():;,&])++";

    private LocalPaths() {}

    /**
     * Reduces each path in one of these folders to its last name.
     *
     * @param folders absolute paths; the root of a file system is ignored
     */
    public static String removeFrom(String markdown, Collection<String> folders) {
        String roots = folders.stream()
                .map(folder -> folder.replaceFirst("[/\\\\]+$", ""))
                .filter(folder -> folder.length() > 2)
                .flatMap(folder -> Stream.of(folder, MarkdownEscaper.text(folder)))
                .sorted(Comparator.comparingInt(folder -> -folder.length()))
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        // after an HTTP method, the same text is the path of a request
        Pattern path = Pattern.compile(
                "(?<![\\w.}-])(?<![A-Z]{3} )(?:" + roots + ")(?![\\w-])(?:" + SEPARATOR + "(" + NAME + "))*+");
        return roots.isEmpty()
                ? markdown
                : path.matcher(markdown)
                        .replaceAll(found -> found.group(1) == null ? "." : Matcher.quoteReplacement(found.group(1)));
    }
}
