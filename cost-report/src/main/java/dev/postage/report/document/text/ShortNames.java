package dev.postage.report.document.text;

import java.util.regex.Pattern;

/**
 * Shortens the name that a text starts with, or has after a label. It only drops what a reader can do without, so a
 * name may still be too wide, and must then be wrapped.
 */
public final class ShortNames {
    private static final Pattern PACKAGE = Pattern.compile("(^ *|: )(?:[a-z_][a-z0-9_]*+\\.)++(?=[A-Z])");

    private static final Pattern FILE_OF_CLASS =
            Pattern.compile("\\b([A-Z]\\w*+)([\\w$]*+\\.[\\w$<>-]++)\\(\\1\\.\\w++(:[0-9]++)\\)");

    private ShortNames() {}

    /** Drops the package and then the file, as far as that is needed to fit into a width in columns. */
    public static String fitted(String text, int width) {
        String simple = PlainText.width(text) <= width ? text : withoutPackage(text);
        return PlainText.width(simple) <= width ? simple : withoutFile(simple);
    }

    /** Turns {@code shop.Tariff.fee} into {@code Tariff.fee}. */
    public static String withoutPackage(String text) {
        return PACKAGE.matcher(text).replaceFirst("$1");
    }

    /** Turns {@code Tariff.fee(Tariff.java:42)} into {@code Tariff.fee:42}. A file with another name stays. */
    public static String withoutFile(String text) {
        return FILE_OF_CLASS.matcher(text).replaceFirst("$1$2$3");
    }

    /** The first word of a row's name, such as its service, unless that is an HTTP method or a number. */
    public static String prefix(String name) {
        String first = name.split(" ", 2)[0];
        return first.matches("[^a-z]*") ? "" : first;
    }
}
