package dev.postage.report.render.text;

/** Text from outside, made fit for HTML and XML, in attributes and between tags. */
public final class XmlEscaper {
    private static final int REPLACEMENT = 0xfffd;

    private XmlEscaper() {}

    /** The text with everything escaped that would be markup, and a replacement for what is no character. */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            switch (point) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\'' -> escaped.append("&#39;");
                default -> escaped.appendCodePoint(isCharacter(point) ? point : REPLACEMENT);
            }
        });
        return escaped.toString();
    }

    /** Whether XML allows it, and no line or direction is changed by it. */
    private static boolean isCharacter(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> (point & 0xfffe) != 0xfffe;
        };
    }
}
