package dev.postage.report.measure;

import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;

/** Weighs runs by their counts, never by the clock, so that every machine makes the same choices. The unit is an instruction. */
public final class RunBudget {
    /** About so many instructions are counted in the time that a measured JVM needs to start. */
    public static final long JVM_START = 50_000_000;

    /** A sleep passes in real time, in which about so many instructions could be counted. */
    private static final long INSTRUCTIONS_PER_MICROSECOND = 100;

    /** Clearing or copying memory takes no instructions, but time. */
    private static final long BYTES_PER_INSTRUCTION = 8;

    private RunBudget() {}

    /** The effort of a finished JVM: its start, and all that it counted on any thread. */
    public static long effort(Run run) {
        long otherThreads = run.threads().values().stream()
                .filter(thread -> !thread.included())
                .mapToLong(thread -> thread.counts().instructions())
                .sum();
        return JVM_START + effort(run.whole().total()) + otherThreads;
    }

    static long effort(Counts counts) {
        return counts.instructions()
                + (counts.bytes() + counts.extra(MetricType.BYTES_COPIED.key())) / BYTES_PER_INSTRUCTION
                + counts.extra(MetricType.WAIT_MICROS.key()) * INSTRUCTIONS_PER_MICROSECOND;
    }
}
