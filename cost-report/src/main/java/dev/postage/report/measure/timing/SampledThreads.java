package dev.postage.report.measure.timing;

import dev.postage.report.runs.ThreadFilter;
import one.jfr.JfrReader;

/** Selects the samples of the working threads, by the same filter as the exact counts. */
record SampledThreads(ThreadFilter filter) {
    private static final String MAIN = "main";

    /** The JVM's name for the main thread after {@code main} has returned. Async-profiler uses it from the start. */
    private static final String AFTER_MAIN = "DestroyJavaVM";

    boolean include(JfrReader reader, int thread) {
        String name = reader.threads.get(thread);
        return name != null && filter.includes(name.equals(AFTER_MAIN) ? MAIN : name);
    }
}
