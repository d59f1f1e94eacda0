package dev.postage.report.launch.jmh;

import dev.postage.agent.counts.NameMask;
import dev.postage.report.runs.Redaction;
import java.util.regex.Pattern;

/**
 * Recognises the parameters that must stay out of a benchmark's name. Baselines are found by that name, so this hides
 * less than {@link Redaction}, and depends on nothing that differs between machines.
 */
final class SecretParameters {
    /**
     * The parameter names that denote the secret itself, unlike {@code passwordLength}, {@code key} or {@code bypass}.
     */
    private static final Pattern CERTAIN_NAME = Pattern.compile(
            "(?i:.*(passw(or)?d|passphrase|pwd|secret|credential|(api|access|auth|private|secret).?(key|token))s?"
                    + "|(.*[_.-])?(pass|pw|pin|otp|cvv))\\d*|.*[a-z](Pass|Pw|Pin|Otp|Cvv)\\d*");

    /** What {@code key} or {@code code} ordinarily is: short, or words like {@code orders.created}. */
    private static final Pattern PLAIN = Pattern.compile(".{0,7}|(?:(?:[A-Z]?[a-z]{2,15}+|[A-Z]{2,15}+)[_./-]?)++");

    /** A key often takes the place of a URL's user. */
    private static final Pattern CREDENTIALS = Pattern.compile(
            "://[^\\s/]+@|://[^\\s:/]*:(?!\\d+/)\\S+@|jdbc:oracle:\\w+:\\w+/\\S+@|^(?:Bearer|Basic) \\S{16}|PRIVATE KEY-");

    /** In a query, a connection string or a document. */
    private static final Pattern SETTING =
            Pattern.compile("(?<![\\w.-])(?=([\\w.-]++)[\"']?\\s*+[=:]\\s*+[\"']?([^\\s\"'&;,]++))");

    /** A shorter word may be a name such as {@code Utf8ToUtf16Le}, or part of a UUID. */
    private static final int MIN_TOKEN_LENGTH = 16;

    private SecretParameters() {}

    /** @param declared whether the value is in a {@code @Param}, where a random word is just test data */
    static boolean isSecret(String name, String value, boolean declared) {
        return isNamedSecret(name, value)
                || CREDENTIALS.matcher(value).find()
                || SETTING.matcher(value).results().anyMatch(part -> isNamedSecret(part.group(1), part.group(2)))
                || (!declared && NameMask.tokensIn(value).stream().anyMatch(word -> word.length() >= MIN_TOKEN_LENGTH));
    }

    private static boolean isNamedSecret(String name, String value) {
        if (CERTAIN_NAME.matcher(name).matches()) {
            return !value.matches("(?i)true|false|");
        }
        return Redaction.suggestsSecret(name)
                && !PLAIN.matcher(value).matches()
                && !Redaction.value("", value).equals(value);
    }
}
