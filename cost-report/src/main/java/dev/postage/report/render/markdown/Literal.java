package dev.postage.report.render.markdown;

import dev.postage.report.render.text.PlainText;
import java.util.regex.Pattern;

/** Text from outside, written so that GitHub shows it as it is, in a cell of a table as well as in a sentence. */
final class Literal {
    private static final int MOST_COLUMNS = 160;

    /** What is safe between backticks in any place: it holds no backtick, no pipe, no backslash, no blank at an end. */
    private static final Pattern TAME =
            Pattern.compile("[\\w.,:;#$()\\[\\]<>=+*/%'\"-]+( [\\w.,:;#$()\\[\\]<>=+*/%'\"-]+)*");

    private Literal() {}

    /** A name in the font of code; long ones lose their middle. */
    static String code(String name) {
        String shown = PlainText.shortened(PlainText.printable(name), MOST_COLUMNS);
        return TAME.matcher(shown).matches() ? "`" + shown + "`" : "<code>" + entities(shown) + "</code>";
    }

    /** A sentence. An empty comment keeps GitHub from telling people and linking numbers that are named in it. */
    static String sentence(String text) {
        return entities(PlainText.printable(text))
                .replace("&#64;", "&#64;<!-- -->")
                .replace("&#35;", "&#35;<!-- -->");
    }

    private static String entities(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(point -> {
            boolean plain = point > 127 || Character.isLetterOrDigit(point) || " .,:;()'/+-".indexOf(point) >= 0;
            if (plain) {
                escaped.appendCodePoint(point);
            } else {
                escaped.append("&#").append(point).append(';');
            }
        });
        return escaped.toString();
    }
}
