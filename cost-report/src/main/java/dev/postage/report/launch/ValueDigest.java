package dev.postage.report.launch;

import dev.postage.report.files.Sha256;
import dev.postage.report.runs.Redaction;
import dev.postage.report.runs.Workload;
import java.util.regex.Pattern;

/**
 * Digests one argument, option or variable of a program. Digests are committed with a baseline, and would let anyone
 * check a guess, so a value gets a weaker one the more it looks like a secret.
 */
final class ValueDigest {
    /** Stands for every value that may be a secret. */
    static final String SECRET = "-";

    private static final int DIGITS = 4;

    /** A short word usually chooses a mode, but may be a weak password. So few digits cannot confirm one. */
    private static final int DIGITS_OF_WORD = 2;

    private static final Pattern WORD = Pattern.compile("-?[A-Za-z]{1,7}|--[a-z-]+=?|.{0,3}");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern ABSOLUTE_PATH = Pattern.compile("([/~]|[A-Za-z]:[/\\\\]).*");
    private static final Pattern USER_SETTING = Pattern.compile("(?i).*user([._-]?name)?");

    private ValueDigest() {}

    /** The digest of a value that names no file. */
    static String of(NamedValue setting) {
        String name = setting.name();
        String value = setting.value();
        if (dependsOnMachine(name, value)) {
            return Workload.ANY;
        }
        if (Redaction.value(name, value).equals(value)) {
            return digest(setting.prefix() + value, DIGITS);
        }
        if (Redaction.suggestsSecret(name)) {
            return SECRET;
        }
        if (NUMBER.matcher(value).matches()) {
            // it may be a PIN, so only its order of magnitude counts
            return digest(setting.prefix() + "#" + value.split("\\.", -1)[0].length(), DIGITS);
        }
        return WORD.matcher(value).matches() ? digest(setting.prefix() + value, DIGITS_OF_WORD) : SECRET;
    }

    private static boolean dependsOnMachine(String name, String value) {
        return value.contains("{env:")
                || Addresses.secretParts(name, value).isPresent()
                || ABSOLUTE_PATH.matcher(value).matches()
                || USER_SETTING.matcher(name).matches()
                || value.equals(System.getProperty("user.name"));
    }

    /** Whether the value is in the range of ports, and has no name that says what else it is. */
    static boolean mayBePort(NamedValue setting) {
        boolean unnamed = setting.name().length() <= "-p".length();
        if (!unnamed || !setting.value().matches("\\d{4,5}")) {
            return false;
        }
        int number = Integer.parseInt(setting.value());
        return number >= 1024 && number <= 65_535;
    }

    private static String digest(String text, int digits) {
        return Sha256.abbreviated(text).substring(0, digits);
    }
}
