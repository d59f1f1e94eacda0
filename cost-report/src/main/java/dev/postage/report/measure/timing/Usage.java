package dev.postage.report.measure.timing;

import java.io.DataInput;
import java.io.IOException;

/**
 * What one uncounted JVM used from its start to its exit, or the difference between two such JVMs.
 *
 * @param messages how many it handled
 * @param elapsedNs by the wall clock
 * @param threadsNs the processor time of its Java threads; misses threads that live for a few milliseconds
 * @param processNs the processor time of the whole process, including the JIT and the garbage collector
 * @param compilingNs how long the JIT worked
 * @param bytes allocated by its Java threads
 * @param allBytes whether those include what threads allocated just before they ended
 * @param endedThreads how many threads ended before the JVM did
 */
record Usage(
        long messages,
        long elapsedNs,
        long threadsNs,
        long processNs,
        long compilingNs,
        long bytes,
        boolean allBytes,
        long endedThreads) {
    private static final int FEW_THREADS = 4;

    /** Reads what the probe wrote. */
    static Usage read(long messages, DataInput in) throws IOException {
        return new Usage(
                messages,
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readBoolean(),
                in.readLong());
    }

    /** What the further messages of this run used. Startup, warm-up and shutdown cancel out. */
    Usage minus(Usage shorter) {
        return new Usage(
                messages - shorter.messages,
                elapsedNs - shorter.elapsedNs,
                threadsNs - shorter.threadsNs,
                processNs - shorter.processNs,
                compilingNs - shorter.compilingNs,
                bytes - shorter.bytes,
                allBytes,
                endedThreads - shorter.endedThreads);
    }

    /** For a difference: whether the JIT worked for more than a fifth of it. */
    boolean stillCompiling() {
        return compilingNs > elapsedNs / 5;
    }

    /** For a difference: whether its messages start threads that end again. */
    boolean hasShortLivedThreads() {
        return endedThreads > FEW_THREADS;
    }
}
