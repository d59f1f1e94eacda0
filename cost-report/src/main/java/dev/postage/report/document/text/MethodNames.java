package dev.postage.report.document.text;

import dev.postage.report.runs.MethodKey;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats methods for people: {@code package.Class.method(String, int[])}. */
public final class MethodNames {
    private static final Pattern MEMBER =
            Pattern.compile("(?:[a-z_][\\w$]*+\\.)*+([A-Z][\\w$]*+)([.#][\\w$<>-]++)(.*)");
    private static final int MIN_PART_WIDTH = 5;

    private MethodNames() {}

    /**
     * Shortens a text to a width. If it starts with a class and its method, the package goes first, then what follows the method, and
     * only then the middle of the longer name.
     */
    public static String fitted(String text, int width) {
        Matcher name = MEMBER.matcher(text);
        if (PlainText.width(text) <= width || width < 2 * MIN_PART_WIDTH || !name.matches()) {
            return PlainText.shortened(text, width);
        }
        String type = name.group(1);
        String method = name.group(2);
        int left = width - type.length() - method.length();
        if (left >= 0) {
            // a file's name repeats the class, but its line does not
            String rest = PlainText.width(name.group(3)) <= left
                    ? name.group(3)
                    : name.group(3).replaceFirst("^\\([^()]*(:[0-9]+)\\)", "$1");
            return type
                    + method
                    + (left >= Math.min(MIN_PART_WIDTH, PlainText.width(rest)) ? PlainText.shortened(rest, left) : "");
        }
        String shortType = PlainText.shortened(type, Math.max(width / 2, width - method.length()));
        return shortType + PlainText.shortened(method, width - shortType.length());
    }

    /**
     * The full name, with a malformed descriptor shown as it is. Names in class files may contain any character, so the
     * result must be escaped before it is printed.
     */
    public static String of(MethodKey method) {
        String descriptor = method.descriptor();
        int end = descriptor.lastIndexOf(')');
        String parameters = descriptor.startsWith("(") && end > 0
                ? "(" + parameters(descriptor.substring(1, end)) + ")"
                : descriptor;
        return method.className() + "." + method.name() + parameters;
    }

    /** The name without package and parameters. */
    public static String shortened(MethodKey method) {
        return method.className().substring(method.className().lastIndexOf('.') + 1) + "." + method.name();
    }

    private static String parameters(String descriptors) {
        try {
            return MethodTypeDesc.ofDescriptor("(" + descriptors + ")V").parameterList().stream()
                    .map(ClassDesc::displayName)
                    .collect(Collectors.joining(", "));
        } catch (IllegalArgumentException malformed) {
            return descriptors;
        }
    }
}
