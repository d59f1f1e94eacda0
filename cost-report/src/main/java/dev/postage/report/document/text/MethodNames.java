package dev.postage.report.document.text;

import dev.postage.report.runs.MethodKey;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.stream.Collectors;

/** Formats methods for people: {@code package.Class.method(String, int[])}. */
public final class MethodNames {
    private MethodNames() {}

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
        } catch (IllegalArgumentException _) {
            return descriptors;
        }
    }
}
