package dev.postage.agent.counts;

import java.util.Locale;

/**
 * Decides which values of settings may be written to a file. Any setting can hold a secret, so only values that are too
 * common to be one are kept. It runs in the measured JVM, and therefore uses no regular expressions.
 */
public final class HarmlessValues {
    /** Stands for a value that is not recorded. */
    public static final String HIDDEN = "***";

    /** The harmless words, in lower case and separated by spaces. */
    public static final String WORDS = "true false on off yes no enabled disabled always never all none auto default"
            + " fast slow trace debug info warn error {n} {queue} {broker}";

    private static final String UNITS = "k m g kb mb gb ms s min h %";
    private static final String SECRET_PARTS = "passw passphrase secret credential";
    private static final String SECRET_ENDINGS = "pass pw pwd token key pin code otp cvv auth";
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int MAX_DIGITS = 18;

    private HarmlessValues() {}

    /** The value if it is harmless, and otherwise {@link #HIDDEN}. */
    public static String redact(String name, String value) {
        return isHarmless(name, value) ? value : HIDDEN;
    }

    /** Whether the value is empty, one of the {@link #WORDS} or a round number. Under a name like "password", only a boolean is. */
    public static boolean isHarmless(String name, String value) {
        String text = value.toLowerCase(Locale.ROOT);
        if (suggestsSecret(name)) {
            return isOneOf("true false", text);
        }
        return text.isEmpty() || isOneOf(WORDS, text) || isRound(digits(text));
    }

    /** Whether a setting's name is like {@code db.password} or {@code API_KEY}. */
    public static boolean suggestsSecret(String name) {
        String text = name.toLowerCase(Locale.ROOT);
        boolean found = false;
        for (String part : SECRET_PARTS.split(" ", -1)) {
            found |= text.contains(part);
        }
        for (String ending : SECRET_ENDINGS.split(" ", -1)) {
            found |= text.endsWith(ending);
        }
        return found;
    }

    /** The digits of a number that may have a sign, a decimal point and a unit; -1 for any other text. */
    static long digits(String text) {
        long value = 0;
        int count = 0;
        int end = text.startsWith("-") ? 1 : 0;
        for (; end < text.length() && count < MAX_DIGITS; end++) {
            char c = text.charAt(end);
            if (c >= '0' && c <= '9') {
                value = 10 * value + c - '0';
                count++;
            } else if (end != text.indexOf('.')) {
                break;
            }
        }
        String unit = text.substring(end).toLowerCase(Locale.ROOT);
        return count > 0 && (unit.isEmpty() || isOneOf(UNITS, unit)) ? value : -1;
    }

    /**
     * Whether a number is round. Sizes and timeouts are powers of two or have few significant digits, unlike PINs and
     * account numbers.
     */
    private static boolean isRound(long number) {
        long significant = number;
        while (significant > 0 && significant % 10 == 0) {
            significant /= 10;
        }
        return number >= 0 && (Long.toString(significant).length() <= SIGNIFICANT_DIGITS || Long.bitCount(number) == 1);
    }

    /** @param words separated by spaces */
    static boolean isOneOf(String words, String word) {
        return word.indexOf(' ') < 0 && (" " + words + " ").contains(" " + word + " ");
    }
}
