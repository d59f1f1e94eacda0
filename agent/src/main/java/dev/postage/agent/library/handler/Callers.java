package dev.postage.agent.library.handler;

import dev.postage.agent.library.ClassPrefixes;
import java.util.List;

/**
 * Infers from its callers whether a method is a handler. Usually it is the outermost own code on a library's thread. If
 * own code has called the library, as it does to subscribe or to poll, a handler is hard to distinguish from any other
 * callback, so its name must say so.
 */
public final class Callers {

    private static final ClassPrefixes JDK = new ClassPrefixes(List.of("java", "jdk", "sun", "com.sun"));

    /** The libraries that call back to read, write, convert or log an object, or to manage a transaction. */
    private static final ClassPrefixes HELPERS = new ClassPrefixes(List.of(
            "ch.qos.logback",
            "com.esotericsoftware.kryo",
            "com.fasterxml.jackson",
            "com.google.common.collect",
            "com.google.gson",
            "com.google.protobuf",
            "io.micrometer",
            "java.io",
            "java.lang.ref",
            "java.util.logging",
            "java.util.stream",
            "jdk.internal.ref",
            "kotlinx.serialization",
            "org.apache.avro",
            "org.apache.logging",
            "org.glassfish.jaxb",
            "org.junit",
            "org.springframework.beans",
            "org.springframework.core",
            "org.springframework.transaction",
            "tools.jackson"));

    /** A task that one of these runs is started by the clock, not by a message. */
    private static final List<String> TIMERS = List.of("ScheduledFutureTask", "TimerThread");

    private final OwnCode own;

    public Callers(OwnCode own) {
        this.own = own;
    }

    /**
     * Whether the method at the top of a stack is a handler.
     *
     * @param callers the frames below the method, innermost first
     * @param task whether the method takes no message
     */
    public boolean makeHandler(String method, boolean task, List<StackTraceElement> callers) {
        int library = firstOutsideReflection(callers);
        if (library == callers.size() || isOwn(callers.get(library)) || isHelper(nameOf(callers.get(library)))) {
            return false;
        }
        boolean belowOwnCode = false;
        for (StackTraceElement frame : callers) {
            belowOwnCode |= isOwn(frame);
            if (task && isTimer(frame)) {
                return false;
            }
        }
        return !belowOwnCode || (HandlerShape.isNamedLikeOne(method) && mayDispatch(nameOf(callers.get(library))));
    }

    static int firstOutsideReflection(List<StackTraceElement> frames) {
        int index = 0;
        while (index < frames.size() && isReflection(frames.get(index).getClassName())) {
            index++;
        }
        return index;
    }

    private static boolean isReflection(String className) {
        return className.startsWith("jdk.internal.reflect.") || className.startsWith("java.lang.reflect.");
    }

    static boolean isHelper(String className) {
        boolean collection = className.startsWith("java/util/") && className.lastIndexOf('/') == "java/util".length();
        return collection || HELPERS.contains(className);
    }

    private static boolean isTimer(StackTraceElement frame) {
        for (String timer : TIMERS) {
            if (frame.getClassName().endsWith(timer)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a class may dispatch messages to handlers. Spring's own consumers have hooks, so what it calls back on
     * the program's thread is an event or a bean.
     */
    static boolean mayDispatch(String className) {
        return !JDK.contains(className) && !className.startsWith("org/springframework/");
    }

    private boolean isOwn(StackTraceElement frame) {
        return own.contains(nameOf(frame));
    }

    static String nameOf(StackTraceElement frame) {
        return frame.getClassName().replace('.', '/');
    }
}
