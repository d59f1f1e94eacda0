package dev.postage.report.runs;

import dev.postage.agent.counts.HarmlessValues;
import dev.postage.agent.counts.OptionRedactor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps possible secrets out of {@link Fingerprint}s, by the rules that the agent applies to its counts file. Earlier releases
 * stored values and their digests, so the rules also apply to everything that is read.
 */
public final class Redaction {
    /** Stands for a value that is not recorded. It matches any other value. */
    public static final String HIDDEN = HarmlessValues.HIDDEN;

    private Redaction() {}

    /** A JVM option, with {@link #HIDDEN} in place of a value that could be a secret. */
    public static String option(String option) {
        return OptionRedactor.redact(option);
    }

    /** The value of a setting if it is known to be harmless, and otherwise {@link #HIDDEN}. */
    public static String value(String name, String value) {
        return HarmlessValues.redact(name, value);
    }

    /** Whether a setting's name is like {@code db.password} or {@code API_KEY}. */
    public static boolean suggestsSecret(String name) {
        return HarmlessValues.suggestsSecret(name);
    }

    /** The entries of a fingerprint without possible secrets, in the same order. */
    public static Map<String, String> entries(Map<String, String> entries) {
        Map<String, String> redacted = new LinkedHashMap<>(entries);
        redacted.replaceAll(Redaction::entry);
        return redacted;
    }

    static String entry(String name, String value) {
        return switch (name) {
            case Fingerprint.FLAGS, Fingerprint.AGENT_ARGUMENTS ->
                OptionRedactor.split(value).stream().map(Redaction::option).collect(Collectors.joining(" "));
            case Fingerprint.ENVIRONMENT ->
                Stream.of(value.split(" ", -1)).map(Redaction::variable).collect(Collectors.joining(" "));
            case Fingerprint.STANDARD_INPUT -> LegacyDigests.isOne(value) ? HIDDEN : value;
            default -> value;
        };
    }

    private static String variable(String variable) {
        String[] parts = variable.split("=", 2);
        return parts.length == 1 ? variable : parts[0] + "=" + value(parts[0], LegacyDigests.resolve(parts[1]));
    }

    /** Whether two values of an entry are the same as far as they are known. */
    static boolean match(String name, String before, String now) {
        return switch (name) {
            case Fingerprint.FLAGS, Fingerprint.AGENT_ARGUMENTS ->
                settingsMatch(OptionRedactor.split(before), OptionRedactor.split(now));
            case Fingerprint.ENVIRONMENT -> settingsMatch(variables(before), variables(now));
            case Fingerprint.STANDARD_INPUT -> before.equals(now) || before.equals(HIDDEN) || now.equals(HIDDEN);
            default -> before.equals(now);
        };
    }

    /**
     * Splits a list of variables, and treats inherited values as hidden. An inherited value is as unknown as a hidden
     * one.
     */
    private static List<String> variables(String environment) {
        return Stream.of(environment.split(" ", -1))
                .map(variable -> variable.contains("=") ? variable : variable + "=" + HIDDEN)
                .toList();
    }

    private static boolean settingsMatch(List<String> before, List<String> now) {
        int next = 0;
        boolean maySkip = false;
        for (String setting : now) {
            while (maySkip && next < before.size() && !settingMatches(before.get(next), setting)) {
                next++;
            }
            if (next == before.size() || !settingMatches(before.get(next), setting)) {
                return false;
            }
            maySkip = setting.endsWith(OptionRedactor.HIDDEN_OPTIONS) && !setting.equals(before.get(next));
            next++;
        }
        return maySkip || next == before.size();
    }

    private static boolean settingMatches(String before, String now) {
        return before.equals(now)
                || ((before.contains(HIDDEN) || now.contains(HIDDEN))
                        && OptionRedactor.name(before).equals(OptionRedactor.name(now)));
    }
}
