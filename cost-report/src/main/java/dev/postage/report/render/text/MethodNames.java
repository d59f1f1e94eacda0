package dev.postage.report.render.text;

import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats methods for people: {@code package.Class.method(String, int[])}. */
public final class MethodNames {
    private static final Map<Character, String> PRIMITIVES = Map.of(
            'Z', "boolean", 'B', "byte", 'C', "char", 'S', "short", 'I', "int", 'J', "long", 'F', "float", 'D',
            "double");

    private MethodNames() {}

    /**
     * The full name, with a malformed descriptor shown as it is. Names in class files may contain any character, so the
     * result must be escaped before it is printed.
     */
    public static String of(MethodKey method) {
        String descriptor = method.descriptor();
        int end = descriptor.lastIndexOf(')');
        String parameters = descriptor.startsWith("(") && end > 0
                ? "(" + String.join(", ", parameters(descriptor.substring(1, end))) + ")"
                : descriptor;
        return method.className() + "." + method.name() + parameters;
    }

    /** The name without package and parameters. */
    public static String shortened(MethodKey method) {
        return method.className().substring(method.className().lastIndexOf('.') + 1) + "." + method.name();
    }

    private static List<String> parameters(String descriptors) {
        List<String> parameters = new ArrayList<>();
        int at = 0;
        while (at < descriptors.length()) {
            int dimensions = 0;
            while (at + dimensions < descriptors.length() && descriptors.charAt(at + dimensions) == '[') {
                dimensions++;
            }
            int start = at + dimensions;
            int end = start < descriptors.length() && descriptors.charAt(start) == 'L'
                    ? descriptors.indexOf(';', start) + 1
                    : start + 1;
            if (end <= start || end > descriptors.length()) {
                return List.of(descriptors);
            }
            parameters.add(type(descriptors.substring(start, end)) + "[]".repeat(dimensions));
            at = end;
        }
        return parameters;
    }

    private static String type(String descriptor) {
        if (descriptor.startsWith("L")) {
            int simpleName = Math.max(1, descriptor.lastIndexOf('/') + 1);
            return descriptor.substring(simpleName, descriptor.length() - 1);
        }
        return PRIMITIVES.getOrDefault(descriptor.charAt(0), descriptor);
    }
}
