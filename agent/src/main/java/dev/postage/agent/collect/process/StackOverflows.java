package dev.postage.agent.collect.process;

import dev.postage.agent.heap.DiagnosticCommands;
import java.lang.instrument.Instrumentation;

/**
 * Counts the stack overflows in this JVM. Instrumented code has larger frames, so it may overflow where the program
 * alone would not, which makes the counts unreliable. The JVM reports the number only in the output of {@code VM.info}.
 */
public final class StackOverflows {
    private static final String COUNT = "StackOverflowErrors=";

    private StackOverflows() {}

    /** How many {@code StackOverflowError}s the JVM has thrown; 0 if it does not say. */
    public static long thrown(Instrumentation vm) {
        try {
            return read(new DiagnosticCommands(vm).run("VM.info"));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError | OutOfMemoryError e) {
            // VM.info is not a standard command, and the counts do not depend on it
            return 0;
        }
    }

    private static long read(String info) {
        int count = info.indexOf(COUNT);
        if (count < 0) {
            return 0;
        }
        int from = count + COUNT.length();
        int to = from;
        while (to < info.length() && Character.isDigit(info.charAt(to))) {
            to++;
        }
        return Long.parseLong(info.substring(from, to));
    }
}
