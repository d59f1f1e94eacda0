package dev.postage.report.measure.timing;

import java.io.DataInput;
import java.io.IOException;

/**
 * What one uncounted JVM used from its start to its exit, or the difference between two such JVMs.
 *
 * @param messages how many it handled
 * @param elapsedNs by the wall clock
 * @param bytes allocated by its Java threads
 * @param allBytes whether those include what threads allocated just before they ended
 * @param endedThreads how many threads ended before the JVM did
 */
record Usage(long messages, long elapsedNs, ProcessorTime processor, long bytes, boolean allBytes, long endedThreads) {

    private static final int FEW_THREADS = 4;

    /**
     * Where the processor time went.
     *
     * @param threadsNs the time of the Java threads; misses threads that live for a few milliseconds
     * @param processNs the time of the whole process, including the JIT and the garbage collector
     * @param compilingNs how long the JIT worked
     */
    record ProcessorTime(long threadsNs, long processNs, long compilingNs) {

        ProcessorTime minus(ProcessorTime other) {
            return new ProcessorTime(
                    threadsNs - other.threadsNs, processNs - other.processNs, compilingNs - other.compilingNs);
        }
    }

    /** Reads what the probe wrote. */
    static Usage read(long messages, DataInput in) throws IOException {
        long elapsedNs = in.readLong();
        ProcessorTime processor = new ProcessorTime(in.readLong(), in.readLong(), in.readLong());
        return new Usage(messages, elapsedNs, processor, in.readLong(), in.readBoolean(), in.readLong());
    }

    /** What the further messages of this run used. Startup, warm-up and shutdown cancel out. */
    Usage minus(Usage shorter) {
        return new Usage(
                messages - shorter.messages,
                elapsedNs - shorter.elapsedNs,
                processor.minus(shorter.processor),
                bytes - shorter.bytes,
                allBytes,
                endedThreads - shorter.endedThreads);
    }

    /** For a difference: whether the JIT worked for more than a fifth of it. */
    boolean stillCompiling() {
        return processor.compilingNs() > elapsedNs / 5;
    }

    /** For a difference: whether its messages start threads that end again. */
    boolean hasShortLivedThreads() {
        return endedThreads > FEW_THREADS;
    }
}
