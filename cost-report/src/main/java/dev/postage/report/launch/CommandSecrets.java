package dev.postage.report.launch;

import dev.postage.report.runs.Redaction;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds possible secrets in a shell command or a URL, by the name that comes before them or by their shape. */
public final class CommandSecrets {

    private static final String VALUE = "((?<=')[^']+|(?<=\")[^\"\\\\]+|[^\\s'\"&;\\\\]+)";

    /** A header, a parameter, a JSON field or an option. The value is only looked at, because it may hold further settings. */
    private static final Pattern SETTING = Pattern.compile(
            "(?<![\\w./-])(-[\\w.-]++(?=\\s)|[\\w.-]++(?=[\\\\'\"]*\\s*[=:]))(?=[\\\\'\"]*[\\s=:]+[\\\\'\"]*(?i:(?:bearer|basic|token|apikey) )?"
                    + VALUE + ")");

    /** An XML element, or a nested field of a form such as {@code user[password]}. */
    private static final Pattern ELEMENT = Pattern.compile("[<\\[]([\\w:.-]+)(?:(?: [^<>]*)?>|]=)([^<&'\"\\s]+)");

    private static final Pattern PASSWORD = Pattern.compile("(?i)passw|secret");

    private static final Pattern CREDENTIALS =
            Pattern.compile("-[uUab]|--(proxy-)?user|(?i:.*(authorization|cookie|bearer|session(id)?|sig(nature)?))");

    private static final Pattern USER = Pattern.compile("://([^\\s/]+)@");

    /** A long word, or a shorter one that mixes letters and digits. */
    private static final Pattern RANDOM =
            Pattern.compile("(?<![\\w$])([A-Za-z]{24,}|(?=\\w*\\d)(?=\\w*[A-Za-z])\\w{8,})[\\w+-]*");

    private static final Pattern VARIABLE = Pattern.compile("(?:(?<!\\\\)\\$\\{?|\\{env:)(\\w+)}?");

    /** Matches quoted text and escapes. The group is text in single quotes, where a dollar sign starts no variable. */
    private static final Pattern QUOTING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|('[^']*+')|\\\\.");

    private static final int MAX_SHOWN_LENGTH = 3;

    private CommandSecrets() {}

    /** Whether any is written out in the text, even one that is too short to be hidden in other text. */
    public static boolean areIn(String text) {
        String literal = withoutVariables(text);
        return !in(text).isEmpty()
                || Stream.concat(CredentialOptions.in(literal), named(literal, PASSWORD.asPredicate()))
                        .anyMatch(CommandSecrets::isWrittenOut);
    }

    /** The secrets that are written out in the text. */
    public static Set<String> in(String text) {
        String literal = withoutVariables(text);
        Stream<String> named = named(literal, CREDENTIALS.asMatchPredicate().or(Redaction::suggestsSecret));
        Stream<String> users = USER.matcher(literal).results().map(user -> user.group(1));
        Stream<String> values = Stream.of(named, users, CredentialOptions.in(literal))
                .flatMap(found -> found)
                .filter(CommandSecrets::isWrittenOut)
                .flatMap(value -> Stream.of(value, value.replaceFirst("^[^:=]*[:=](?=[^=])", "")))
                .filter(value -> value.length() > MAX_SHOWN_LENGTH);
        return Stream.concat(values, RANDOM.matcher(literal).results().map(MatchResult::group))
                .collect(Collectors.toSet());
    }

    private static Stream<String> named(String text, Predicate<String> names) {
        return Stream.of(SETTING, ELEMENT)
                .flatMap(form -> form.matcher(text).results())
                .filter(setting -> names.test(setting.group(1)))
                .map(setting -> setting.group(2));
    }

    /**
     * Whether a value is a literal rather than a variable. An API key often takes the place of the user, and the
     * password stays empty.
     */
    private static boolean isWrittenOut(String value) {
        return !value.endsWith("\0") && !value.endsWith("\0:") && !value.equals("$");
    }

    /** The text with a NUL character in place of each variable. */
    private static String withoutVariables(String text) {
        List<MatchResult> literal = QUOTING.matcher(text)
                .results()
                .filter(part -> part.group(1) != null)
                .toList();
        return VARIABLE.matcher(text)
                .replaceAll(variable -> variable.group().startsWith("$")
                                && literal.stream()
                                        .anyMatch(part ->
                                                part.start() < variable.start() && variable.start() < part.end())
                        ? "$0"
                        : "\0");
    }

    /** The secrets that are written out in a command, and those in the variables that it can read. */
    static Set<String> in(String text, Map<String, String> environment, Path directory) {
        Secrets inherited = Secrets.inEnvironment(environment, directory);
        VARIABLE.matcher(text)
                .results()
                .map(variable -> variable.group(1))
                .filter(environment::containsKey)
                .forEach(name -> inherited.addArguments(List.of(name + "=" + environment.get(name))));
        Set<String> all = new HashSet<>(in(text));
        // the options that give curl a cookie or a user give other clients their server
        all.removeIf(Addresses::isCertain);
        all.addAll(inherited.mask().secrets());
        return all;
    }
}
