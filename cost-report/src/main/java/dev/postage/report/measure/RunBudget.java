package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * The rule for the length of every run that nothing else fixes: N is the largest of 1,000, 100, 10 and 2 whose messages fit the budget.
 * Counts decide, never the clock, so every machine makes the same choice. Effort is measured in instructions.
 */
public final class RunBudget {
    /** About this many instructions are counted in the time that a measured JVM needs to start. */
    public static final long JVM_START = 50_000_000;

    /** The effort that N messages may take. Observed: in Jdbi, counting that many instructions by line takes about half a minute. */
    static final long BUDGET = 500_000_000;

    /** With a smaller N, a leak of one string per message cannot be told from one-time work. */
    static final long ENOUGH_FOR_LEAKS = 100;

    /** The agent reads its counters at powers of ten, so with a smaller N one JVM cannot check itself. */
    static final long FEW = 10;

    static final long FEWEST = 2;

    /**
     * A run that takes more than this many budgets is worth avoiding even at the price of another JVM, or of precision.
     */
    private static final long FAR_OVER_FACTOR = 10;

    private static final long CLASSES_OF_SMALL_PROGRAM = 1_500;

    /** Observed in json-schema-validator: a JVM with 3,700 classes takes four to five times as long as a small one. */
    private static final long EFFORT_PER_CLASS = 70_000;

    /** A sleep passes in real time, in which about this many instructions could be counted. */
    private static final long INSTRUCTIONS_PER_MICROSECOND = 100;

    /** Clearing or copying memory takes no instructions, but time. */
    private static final long BYTES_PER_INSTRUCTION = 8;

    /** A fifth of the usual run is still past the 127 calls after which the JDK compiles a method handle. */
    private static final int PREVIEW_DIVISOR = 5;

    private RunBudget() {}

    /**
     * One in how many of a cost's messages give a first answer. It is 1 unless they take longer than the JVM's start.
     */
    public static int previewDivisor(Cost cost) {
        Extrapolation whole = Extrapolation.of(cost);
        boolean slow = 2 * effort(whole.steady()) > JVM_START;
        return slow && whole.deliveries() % PREVIEW_DIVISOR == 0 ? PREVIEW_DIVISOR : 1;
    }

    /** The effort of a finished JVM: its start, and all that it counted on any thread. */
    public static long effort(Run run) {
        long otherThreads = run.activity().totals().values().stream()
                .filter(thread -> !thread.included())
                .mapToLong(thread -> thread.counts().instructions())
                .sum();
        return effortToStart(run) + effort(run.whole().total()) + otherThreads;
    }

    /** The effort before a JVM's first message. A benchmark's set-up has no counts, but shows in the classes that it loads. */
    public static long effortToStart(Run run) {
        return JVM_START + Math.max(0, run.scope().coverage().classes() - CLASSES_OF_SMALL_PROGRAM) * EFFORT_PER_CLASS;
    }

    static long effort(Counts counts) {
        return counts.instructions()
                + (counts.bytes() + counts.extra(MetricType.BYTES_COPIED.key())) / BYTES_PER_INSTRUCTION
                + counts.extra(MetricType.WAIT_MICROS.key()) * INSTRUCTIONS_PER_MICROSECOND;
    }

    /** The N for messages of this effort: {@code most} if that fits, or else a smaller one. */
    static long length(long effort, long most) {
        return length(effort, most, BUDGET);
    }

    /** Projects have many benchmarks, so each gets a budget of {@link #JVM_START}, or more to reach {@link #FEW} operations. */
    static long lengthOfBenchmark(long effort, long most) {
        return length(effort, most, JVM_START);
    }

    private static long length(long effort, long most, long budget) {
        long length = most;
        while (length > FEWEST && effort > (length > FEW ? budget : BUDGET) / length) {
            length = below(length);
        }
        return length;
    }

    /** The lengths below {@code full} that are worth trying in its place, shortest first; none if it fits. */
    static List<Long> shorterLengths(long effort, long full) {
        List<Long> lengths = new ArrayList<>();
        for (long length = full; length > length(effort, full); length = below(length)) {
            lengths.addFirst(below(length));
        }
        return lengths;
    }

    /** The next power of ten below a length, or else {@link #FEWEST}. */
    static long below(long length) {
        long power = 1;
        while (power * 10 < length) {
            power *= 10;
        }
        return Math.max(FEWEST, power);
    }

    /** Whether this many messages of this effort would take minutes. */
    static boolean isFarOver(long effort, long messages) {
        return effort > FAR_OVER_FACTOR * BUDGET / messages;
    }
}
