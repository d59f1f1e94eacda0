package dev.postage.report.document.format;

import dev.postage.report.result.Result;
import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes the folders of this machine out of a comment, whose readers have no use for them.
 *
 * <p>The names of tests and requests, SQL statements and URLs stay as they are. A top-level folder such as {@code /app}
 * could also begin a route, so below it only existing files, sources, logs and build output are shortened.
 */
public final class LocalPaths {
    private static final String SEPARATOR = "(?:/|\\\\|&#92;)";

    /** An entity ends in a semicolon, which otherwise ends a path. */
    private static final String NAME = "(?:(?!&#92;)&#[0-9]++;|[^\\s/\\\\`<|'\"():;,&])++";

    /** Lines to paste, accept lines in a sentence, string arguments in code, and the paths of requests and URLs. */
    private static final String KEPT = "(?ms:^```text$.*?^```$)|Postage-Accept: [^%\\n]*+|\\w\\((?:\"|&#34;)/\\S*+"
            + "|\\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|TRACE) /\\S*+|\\b(?!file:)\\w++://[^\\s`<]*+";

    /** After anything else, such as the brace of a variable, a slash continues a longer name. */
    private static final String START =
            "(?<=^|[\\s`>'\"(\\[<=,:]|&#(?:34|60|62|91|96);|(?<!&#\\d{2,3});|file://|\\s\\*\\*|^\\*\\*)";

    /** A folder such as {@code /app} is as likely to begin a route, so a path in it must be recognisable as a file. */
    private static final Pattern ROUTE_PREFIX = Pattern.compile("/(?!tmp$|root$)[^/]+");

    private static final Pattern BUILD_FILE = Pattern.compile("./(src|target|build)/|[.](java|kt|jar|log)\\b");

    private LocalPaths() {}

    /**
     * Reduces each path in one of these folders to its last name, unless it is part of a name in the report.
     *
     * @param folders absolute paths; the root of a file system is ignored
     */
    public static String removeFrom(String markdown, Collection<String> folders, Result report) {
        String roots = folders.stream()
                // on macOS, /var and /tmp are links into /private
                .map(folder -> folder.replaceAll("^/private(?=/)|[/\\\\]+$", ""))
                .filter(folder -> folder.length() > 2)
                .flatMap(LocalPaths::spellings)
                .sorted(Comparator.comparingInt(folder -> -folder.length()))
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        String names = names(report).flatMap(LocalPaths::spellings).collect(Collectors.joining("\n"));
        Pattern path = Pattern.compile("(?m)" + KEPT + "|" + START + "(?:/private)?(" + roots
                + ")(?![.]?[\\w\\p{L}-]|&#95;)(?:" + SEPARATOR + "(" + NAME + "))*+");
        return roots.isEmpty() ? markdown : path.matcher(markdown).replaceAll(found -> replacement(found, names));
    }

    private static String replacement(MatchResult found, String names) {
        String path = found.group().replaceFirst("[.*]+$", "");
        boolean local = found.group(1) != null
                && !names.contains(path)
                && (!ROUTE_PREFIX.matcher(found.group(1)).matches()
                        || BUILD_FILE.matcher(path).find()
                        || new File(path).isFile());
        return !local ? "$0" : found.group(2) == null ? "." : "$2";
    }

    private static Stream<String> spellings(String text) {
        return Stream.of(text, MarkdownEscaper.text(text));
    }

    /** The names of scenarios, tests and requests, and of what they count, such as SQL statements. */
    private static Stream<String> names(Result report) {
        List<String> names = new ArrayList<>();
        report.scenarios().forEach(scenario -> names.add(scenario.name()));
        report.measured().forEach(scenario -> scenario.metricDetails().items().forEach(item -> names.add(item.item())));
        report.suites().stream().flatMap(suite -> suite.tests().stream()).forEach(test -> {
            names.add(test.name());
            test.firstItems().forEach(item -> names.add(item.item()));
            test.laterItems().forEach(item -> names.add(item.item()));
        });
        return names.stream().filter(name -> name.contains("/") || name.contains("\\"));
    }
}
