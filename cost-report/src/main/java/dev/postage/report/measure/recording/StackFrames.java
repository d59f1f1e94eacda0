package dev.postage.report.measure.recording;

import dev.postage.report.runs.GeneratedClassNames;
import dev.postage.report.runs.MethodKey;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import one.jfr.ClassRef;
import one.jfr.JfrReader;
import one.jfr.MethodRef;
import one.jfr.StackTrace;

/**
 * Converts the stack trace of a sample to a call path. A native frame gets its library in brackets as its class name,
 * such as {@code [libjvm]} or {@code [kernel]}.
 */
public final class StackFrames {
    /** The prefix of the class name of a native frame. */
    public static final String NATIVE = "[";

    private static final String KERNEL = "[kernel]";

    private StackFrames() {}

    /** The frames of a stack trace, outermost first; empty if the sample has none. */
    public static List<MethodKey> path(JfrReader reader, int stackTrace) {
        StackTrace stack = reader.stackTraces.get(stackTrace);
        List<MethodKey> path = new ArrayList<>();
        for (int i = stack == null ? -1 : stack.methods.length - 1; i >= 0; i--) {
            path.add(method(reader, reader.methods.get(stack.methods[i])));
        }
        return path;
    }

    /** The leaf frame that stands for objects of a class. */
    public static MethodKey allocated(JfrReader reader, long classId) {
        return MethodKey.allocated(typeName(reader, classId));
    }

    /** The normalised name of a class, with arrays written as in Java source. */
    public static String typeName(JfrReader reader, long classId) {
        ClassRef type = reader.classes.get(classId);
        String name = type == null ? "" : text(reader, type.name).replace('/', '.');
        int dimensions = name.lastIndexOf('[') + 1;
        String element = name.substring(dimensions);
        if (dimensions > 0) {
            element = element.startsWith("L")
                    ? element.substring(1, element.length() - 1)
                    : MethodType.fromMethodDescriptorString("()" + element, null)
                            .returnType()
                            .getName();
        }
        return GeneratedClassNames.normalised(element) + "[]".repeat(dimensions);
    }

    public static boolean isJava(MethodKey method) {
        return !method.className().startsWith(NATIVE);
    }

    private static MethodKey method(JfrReader reader, MethodRef method) {
        String className = text(reader, reader.classes.get(method.cls).name);
        String name = text(reader, method.name);
        String descriptor = text(reader, method.sig);
        // async-profiler gives functions a descriptor that no method can have
        if (descriptor.endsWith(")L;")) {
            return new MethodKey(className.isEmpty() ? KERNEL : library(className), name, "");
        }
        return MethodKey.normalised(className.replace('/', '.'), name, descriptor);
    }

    /** Drops the folder and the extension, because a dot would be taken for a package separator. */
    private static String library(String file) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        int dot = name.indexOf('.');
        return NATIVE + (dot > 0 ? name.substring(0, dot) : name) + "]";
    }

    private static String text(JfrReader reader, long symbol) {
        return new String(reader.symbols.get(symbol), StandardCharsets.UTF_8);
    }
}
