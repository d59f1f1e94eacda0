package dev.postage.report.document.format;

import dev.postage.report.document.text.PlainText;
import java.util.regex.Pattern;

/** Escapes text so that GitHub shows it literally, in a table cell as well as in a sentence. */
final class MarkdownEscaper {
    private static final int MAX_CODE_WIDTH = 400;

    /** Text that is safe between backticks anywhere: no backtick, pipe or backslash, and no blank at either end. */
    private static final Pattern SAFE_CODE =
            Pattern.compile("[\\w.,:;#$()\\[\\]<>=+*/%?'\"-]+( [\\w.,:;#$()\\[\\]<>=+*/%?'\"-]+)*");

    private static final Pattern LIST_OR_RULE = Pattern.compile("[-+]|\\d+[.)]( |$)");

    private MarkdownEscaper() {}

    /** A name in a monospaced font. A text of several lines' length loses words in its middle. */
    static String code(String name) {
        String shown = PlainText.shortened(PlainText.printable(name), MAX_CODE_WIDTH);
        if (shown.isEmpty()) {
            return "";
        }
        return SAFE_CODE.matcher(shown).matches() ? "`" + shown + "`" : "<code>" + entities(shown) + "</code>";
    }

    /** Prose. An empty comment after each {@code @} and {@code #} keeps GitHub from notifying users and linking issues. */
    static String text(String text) {
        return entities(PlainText.printable(text))
                .replace("&#64;", "&#64;<!-- -->")
                .replace("&#35;", "&#35;<!-- -->");
    }

    /** Keeps text that is already escaped from starting a list or a rule when it begins a line. */
    static String lineStart(String escaped) {
        return LIST_OR_RULE.matcher(escaped).lookingAt()
                ? "&#" + (int) escaped.charAt(0) + ";" + escaped.substring(1)
                : escaped;
    }

    private static String entities(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(codePoint -> {
            if (codePoint > 127 || Character.isLetterOrDigit(codePoint) || " .,:;()'/+-%=".indexOf(codePoint) >= 0) {
                escaped.appendCodePoint(codePoint);
            } else {
                escaped.append("&#").append(codePoint).append(';');
            }
        });
        return escaped.toString();
    }
}
