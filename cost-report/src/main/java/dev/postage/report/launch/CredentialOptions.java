package dev.postage.report.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the credentials in a shell command that only an option's letter or their form gives away. Short options may be
 * combined, and need no space before their value.
 */
final class CredentialOptions {
    /** Quoted text, or an escaped character. */
    private static final Pattern QUOTED = Pattern.compile("'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)");

    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|[^\\s'\"\\\\;&|()`]++)++");

    /** One of the commands in a list or a pipeline. */
    private static final Pattern COMMAND = Pattern.compile("(?:" + QUOTED + "|[^'\"\\\\;&|\\n]++)++");

    /** By the name of a tool, its options that take credentials, after any of its switches. */
    private static final Map<String, String> OF_TOOLS = Map.of(
            "curl", "-[#0-6aBfgGiIjJklLnNOpqRsSvZ]*[uUb]",
            "ab", "-[dikIlqrSw]*[ACP]",
            "(mysql|mariadb).*|mongo.*|cqlsh|cypher-shell|rabbitmqadmin|sshpass", "-[ABCfNnqrstv]*p",
            "(redis|valkey)-.*|memtier_benchmark|hey|oha|https?|xh", "-[fjqv]*a",
            "mosquitto_.*|.*mqtt.*|sqlcmd|bcp", "-[dlnr]*P",
            "ldap.*", "-[xLZ]*w");

    /** To other tools too, these letters often mean a password, unless the value looks like a port, a file or a setting. */
    private static final Pattern PASSWORD = Pattern.compile("-[pP] (?![-{$]|[\\d:]+$)([^./=]+)");

    /** {@code user:password} after an option or in a variable, but no header, format, address or URL. */
    private static final Pattern USER = Pattern.compile("(?!-\\w*[Hw]|--?header|--write-out)(?:-[\\w-]+[ =]|\\w+=)"
            + "([\\w./@\\\\\\x00-]+:(?![\\s/\\\\:\\x00]|(\\d{1,5}|\\{port})([,:/?]|$)).+)");

    /** The tools whose arguments have those two forms for other reasons. */
    private static final Pattern WITHOUT_PASSWORD = Pattern.compile("ab|cp|docker(-compose)?|gradlew?|mkdir|mvnw?|npm");

    /** curl accepts a URL without its scheme. */
    private static final Pattern URL = Pattern.compile("(\\w[\\w.-]*:[^\\s/]+)@[^\\s@]+");

    private static final Pattern HEADER =
            Pattern.compile("(?i)[\\w=-]*(?:cookies?[:= ]|authorization: *(?:[a-z]+ )?) *(.+)");

    private CredentialOptions() {}

    /** The values, without their quotes. Each of several cookies is a value of its own. */
    static Stream<String> in(String commands) {
        return COMMAND.matcher(commands.replace("\\\n", ""))
                .results()
                .flatMap(command -> inCommand(command.group()).stream())
                .flatMap(value -> Stream.of(value.split("; *(?=[\\w.-]+=)", -1)));
    }

    private static List<String> inCommand(String command) {
        List<String> words = WORD.matcher(command)
                .results()
                .map(word -> unquoted(word.group()))
                .toList();
        List<String> found = new ArrayList<>();
        List<Pattern> patterns = patternsFor(words);
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            List<String> own = values(word, patterns);
            boolean takesNext = own.isEmpty() && word.startsWith("-") && i + 1 < words.size();
            found.addAll(takesNext ? values(word + " " + words.get(i + 1), patterns) : own);
            if (word.contains(" -")) {
                // a command for sh -c or ssh
                in(word).forEach(found::add);
            }
        }
        return found;
    }

    private static String unquoted(String word) {
        return QUOTED.matcher(word).replaceAll("$1$2$3");
    }

    /** Any word may name the tool, which can follow {@code xargs} or {@code docker exec}. */
    private static List<Pattern> patternsFor(List<String> words) {
        List<String> names = words.stream()
                .filter(word -> !word.contains("://"))
                .map(word -> word.replaceAll(".*/|\\.(exe|cmd|bat)$", ""))
                .toList();
        List<Pattern> patterns = new ArrayList<>(List.of(HEADER, URL));
        OF_TOOLS.forEach((tool, option) -> {
            if (names.stream().anyMatch(name -> name.matches(tool))) {
                patterns.add(Pattern.compile(option + "[ =]?(.+)"));
            }
        });
        if (names.stream().noneMatch(WITHOUT_PASSWORD.asMatchPredicate())) {
            patterns.addAll(List.of(PASSWORD, USER));
        }
        return patterns;
    }

    private static List<String> values(String text, List<Pattern> patterns) {
        return patterns.stream()
                .map(pattern -> pattern.matcher(text))
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .toList();
    }
}
