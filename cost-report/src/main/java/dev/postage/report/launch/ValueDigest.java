package dev.postage.report.launch;

import dev.postage.report.files.Sha256;
import dev.postage.report.runs.Redaction;
import dev.postage.report.runs.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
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

    /** Matches the host of a URL, a host with a port, the setting of a port, or an absolute path. */
    private static final Pattern PLACE = Pattern.compile("://[^/?\\s'\"]*|(?<![\\w.-])[\\w.-]++:\\d{2,5}\\b"
            + "|(?i:port)[\"']?[=:\\s]+\\d+|(?<=^|[=\\s'\"@>])/[\\w./-]+");

    /** Matches a number that stands by itself. The groups are the word before it, if any, and the number. */
    private static final Pattern NAMED_NUMBER =
            Pattern.compile("(?<![\\w.-])([\\w.-]*+)[\"']?[=:\\s\\[,/]++[\"']?(\\d++(?:\\.\\d++)?)(?![\\w.-])");

    private ValueDigest() {}

    /** The digest of a value that names no file. */
    static String of(NamedValue setting) {
        String name = setting.name();
        String value = setting.value();
        if (value.contains("://") && !value.contains("{env:") && !Redaction.suggestsSecret(name)) {
            return ofNumbersIn(value.replaceFirst("(?s)^[^?]*", ""));
        }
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
        return WORD.matcher(value).matches() ? digest(setting.prefix() + value, DIGITS_OF_WORD) : ofNumbersIn(value);
    }

    /**
     * Digests only what decides the size of the work in a text that may hold secrets, such as a command or a small
     * document: its numbers, and the length of its lists.
     */
    static String ofNumbersIn(String text) {
        String withoutPlaces = withoutPlaces(text);
        List<String> parts = new ArrayList<>();
        Matcher number = NAMED_NUMBER.matcher(withoutPlaces);
        while (number.find()) {
            String digest = of(new NamedValue(number.group(1), "", number.group(2)));
            if (!digest.equals(SECRET) && !digest.equals(Workload.ANY)) {
                parts.add(digest);
            }
        }
        long commas = withoutPlaces.chars().filter(each -> each == ',').count();
        return parts.isEmpty() && commas == 0 ? SECRET : digest(parts + " " + commas, DIGITS);
    }

    /** The text without hosts, ports and absolute paths. */
    static String withoutPlaces(String text) {
        return PLACE.matcher(text).replaceAll(" ");
    }

    private static boolean dependsOnMachine(String name, String value) {
        return value.contains("{env:")
                || Addresses.secretParts(name, value).isPresent()
                || ABSOLUTE_PATH.matcher(value).matches()
                || (USER_SETTING.matcher(name).matches()
                        && !NUMBER.matcher(value).matches())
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
