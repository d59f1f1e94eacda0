package dev.postage.report.document.text;

/** Escapes arbitrary text for HTML and XML, both in attributes and between tags. */
public final class XmlEscaper {
    private static final int REPLACEMENT = 0xfffd;

    private XmlEscaper() {}

    /** Escapes markup characters, and replaces control and invalid characters with U+FFFD. */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(codePoint -> {
            switch (codePoint) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\'' -> escaped.append("&#39;");
                default -> escaped.appendCodePoint(PlainText.isControl(codePoint) ? REPLACEMENT : codePoint);
            }
        });
        return escaped.toString();
    }
}
