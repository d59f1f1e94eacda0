package dev.postage.report.baseline.syntax;

import java.util.Locale;

/**
 * Turns any text into one field of a line, and back. {@code \s} is a space, {@code \\} a backslash and {@code \e} the
 * empty text. Control characters, line separators and lone surrogates are written as Java's Unicode escapes.
 */
public final class Escapes {
    private static final String EMPTY = "\\e";
    private static final String SPACE = "\\s";

    private Escapes() {}

    /** A field that others may follow. */
    public static String escape(String value) {
        return value.isEmpty() ? EMPTY : keepingSpaces(value).replace(" ", SPACE);
    }

    /** The last field of a line. Inner spaces stay readable; those at its ends are escaped, because editors trim them. */
    public static String escapeLast(String value) {
        if (value.isBlank()) {
            return escape(value);
        }
        String text = keepingSpaces(value);
        int start = text.length() - text.stripLeading().length();
        int end = text.stripTrailing().length();
        return SPACE.repeat(start) + text.substring(start, end) + SPACE.repeat(text.length() - end);
    }

    /**
     * The text that a field stands for.
     *
     * @throws SyntaxException for the given line, if the field has an unknown escape
     */
    public static String unescape(String field, Line line) {
        if (field.equals(EMPTY)) {
            return "";
        }
        if (field.indexOf('\\') < 0) {
            return field;
        }
        StringBuilder value = new StringBuilder(field.length());
        int at = 0;
        while (at < field.length()) {
            char character = field.charAt(at++);
            if (character == '\\') {
                at += appendUnescaped(field.substring(at, Math.min(at + 5, field.length())), value, line);
            } else {
                value.append(character);
            }
        }
        return value.toString();
    }

    /** Returns how many characters after the backslash belong to the escape. */
    private static int appendUnescaped(String escape, StringBuilder value, Line line) {
        if (escape.startsWith("s") || escape.startsWith("\\")) {
            value.append(escape.startsWith("s") ? ' ' : '\\');
            return 1;
        }
        if (escape.matches("u[0-9a-f]{4}")) {
            value.append((char) Integer.parseInt(escape.substring(1), 16));
            return 5;
        }
        throw line.damaged(Line.quote("\\" + escape) + " is not a valid escape; use \\s, \\\\, \\e or \\uXXXX");
    }

    private static String keepingSpaces(String value) {
        if (isPlainAscii(value)) {
            return value;
        }
        StringBuilder text = new StringBuilder(value.length());
        value.codePoints().forEach(codePoint -> {
            if (codePoint == '\\') {
                text.append("\\\\");
            } else if (isInvisible(codePoint)) {
                text.append(String.format(Locale.ROOT, "\\u%04x", codePoint));
            } else {
                text.appendCodePoint(codePoint);
            }
        });
        return text.toString();
    }

    private static boolean isPlainAscii(String value) {
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            if (each < ' ' || each > '~' || each == '\\') {
                return false;
            }
        }
        return true;
    }

    private static boolean isInvisible(int codePoint) {
        return Character.isISOControl(codePoint)
                || (codePoint != ' ' && Character.isWhitespace(codePoint))
                || Character.getType(codePoint) == Character.SURROGATE
                || codePoint == 0xFEFF;
    }
}
