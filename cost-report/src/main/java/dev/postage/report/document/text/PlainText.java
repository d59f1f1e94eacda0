package dev.postage.report.document.text;

import java.util.List;
import org.jline.utils.WCWidth;

/** Makes arbitrary text safe to print, and measures and shortens it in terminal columns. */
public final class PlainText {
    private static final String ELLIPSIS = "...";

    private PlainText() {}

    /** Replaces each control or formatting character with a question mark. */
    public static String printable(String text) {
        return text.codePoints()
                .map(codePoint -> isControl(codePoint) || WCWidth.wcwidth(codePoint) < 0 ? '?' : codePoint)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Whether the code point is not a character by itself, or may break the line or change the text direction. */
    static boolean isControl(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            // U+FFFE and U+FFFF, which XML forbids, and their like in the other planes
            default -> (codePoint & 0xfffe) == 0xfffe;
        };
    }

    /** The width in columns: wide characters take two, combining characters none. */
    public static int width(String text) {
        return text.codePoints()
                .map(codePoint -> Math.max(0, WCWidth.wcwidth(codePoint)))
                .sum();
    }

    /** Replaces whole words in the middle of the text with three dots if it is wider than {@code width} columns. */
    public static String shortened(String text, int width) {
        if (width(text) <= width) {
            return text;
        }
        int kept = width - ELLIPSIS.length();
        int tail = text.length()
                - prefix(new StringBuilder(text).reverse().toString(), kept / 2).length();
        while (isInsideWord(text, tail)) {
            tail++;
        }
        String end = text.substring(tail);
        return fitting(text, kept - width(end)) + ELLIPSIS + end;
    }

    /** Replaces the last words of the text with three dots if it is wider than {@code width} columns. */
    public static String truncated(String text, int width) {
        return width(text) <= width ? text : fitting(text, width - ELLIPSIS.length()) + ELLIPSIS;
    }

    /** A number with its noun in singular or plural: {@code 1 limit}, {@code 2 limits}. */
    public static String counted(long number, String what) {
        String plural = what.endsWith("s") ? "es" : "s";
        return Numbers.whole(number) + " " + what + (number == 1 ? "" : plural);
    }

    /** The text with an upper-case first letter. It must not be empty. */
    public static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    public static String withFullStop(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    /** The items as a sentence lists them: {@code a, b and c}. */
    public static String enumerated(List<String> items) {
        int last = items.size() - 1;
        return last < 1
                ? String.join("", items)
                : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }

    /** The first {@code most} items, followed by the number of the others: {@code a, b and 3 more jars}. */
    public static String abridged(List<String> items, String separator, int most, String noun) {
        int more = items.size() - most;
        return more <= 0
                ? String.join(separator, items)
                : String.join(separator, items.subList(0, most)) + " and " + counted(more, "more " + noun);
    }

    /** A note with the first three items in place of {@code %s}; no note if there are no items. */
    public static List<String> noteOn(List<String> items, String noun, String note) {
        return items.isEmpty() ? List.of() : List.of(note.replace("%s", abridged(items, "; ", 3, noun)));
    }

    /**
     * The longest start of the text that fits into the width. It only ends inside a word that is too long by itself.
     */
    static String fitting(String text, int width) {
        String start = prefix(text, width);
        int end = start.length();
        while (isInsideWord(text, end)) {
            end--;
        }
        return end == 0 ? start : start.substring(0, end);
    }

    private static boolean isInsideWord(String text, int index) {
        return index > 0 && index < text.length() && isOfWord(text, index - 1) && isOfWord(text, index);
    }

    /** Whether a character belongs to a word or number. A number's sign and separators are part of it. */
    private static boolean isOfWord(String text, int index) {
        char next = text.charAt(index);
        boolean beforeDigit = index + 1 < text.length() && Character.isDigit(text.charAt(index + 1));
        return Character.isUnicodeIdentifierPart(next)
                || Character.isSurrogate(next)
                || (beforeDigit && ".,+-".indexOf(next) >= 0);
    }

    private static String prefix(String text, int width) {
        StringBuilder fitting = new StringBuilder();
        int left = width;
        for (int codePoint : text.codePoints().toArray()) {
            left -= Math.max(0, WCWidth.wcwidth(codePoint));
            if (left < 0) {
                break;
            }
            fitting.appendCodePoint(codePoint);
        }
        return fitting.toString();
    }
}
