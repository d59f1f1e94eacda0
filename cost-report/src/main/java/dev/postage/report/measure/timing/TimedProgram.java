package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.timing.SizeSearch.RunSizes;
import dev.postage.report.measure.timing.Usage.ProcessorTime;
import dev.postage.report.result.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The timed runs of one program: pairs of a shorter and a longer JVM, or the reason why there are none. Not thread-safe. */
public final class TimedProgram {
    private static final int MIN_PAIRS = 3;
    private static final int MAX_PAIRS = 10;
    private static final long BUDGET_NS = 12_000_000_000L;

    private final List<Usage> windows = new ArrayList<>();
    private final long step;
    private Optional<RunSizes> sizes = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private long spentNs;

    /** @param step a number of messages that the program is known to handle; all runs are multiples of it */
    TimedProgram(long step) {
        this.step = step;
    }

    /** Whether another pair fits into the time, or is needed for an interval. */
    boolean wantsMore() {
        int pairs = windows.size();
        return failure.isEmpty()
                && (pairs < MIN_PAIRS || (pairs < MAX_PAIRS && spentNs + spentNs / pairs <= BUDGET_NS));
    }

    /**
     * Times one more pair of JVMs. The first call also chooses their sizes.
     *
     * @param most the largest number of messages for one run
     * @throws LaunchException if the program cannot be timed
     */
    void addPair(Stopwatch stopwatch, long most) throws LaunchException, InterruptedException {
        if (sizes.isEmpty()) {
            sizes = Optional.of(new SizeSearch(stopwatch, step, most).sizes());
        }
        long warmUp = sizes.get().warmUp();
        long timed = sizes.get().timed();
        // windows of two sizes disagree, and widen the interval, if the work is not proportional to the messages
        long fewer = windows.size() % 2 * (timed / step / 4 * step);
        long startNs = System.nanoTime();
        Usage shorter = stopwatch.run(warmUp);
        Usage longer = stopwatch.run(warmUp + timed - fewer);
        // filling a queue takes time that neither JVM sees
        spentNs += Math.max(System.nanoTime() - startNs, shorter.elapsedNs() + longer.elapsedNs());
        windows.add(longer.minus(shorter));
        if (hasShortLivedThreads() && !longer.allBytes()) {
            throw new LaunchException(
                    "the program keeps starting threads, and this JDK does not report the allocations of terminated"
                            + " threads: use a later JDK update");
        }
    }

    void fail(String reason) {
        failure = Optional.of(reason);
    }

    /** Why the program could not be timed, as a clause. */
    Optional<String> failure() {
        return failure;
    }

    /** The means over all pairs; empty after a failure. */
    Optional<Timing.Side> figures() {
        return sizes.filter(_ -> failure.isEmpty())
                .map(chosen -> new Timing.Side(
                        Intervals.mean(processorNs()),
                        Intervals.mean(elapsedNs()),
                        Intervals.mean(bytes()),
                        new Timing.Sampling(windows.size(), chosen.warmUp(), chosen.timed()),
                        caveats(chosen)));
    }

    private List<String> caveats(RunSizes chosen) {
        List<String> caveats = new ArrayList<>();
        chosen.limit()
                .ifPresent(limit ->
                        caveats.add("The runs may be too short for the JIT to finish, because " + limit + "."));
        if (chosen.limit().isEmpty()
                && 2 * windows.stream().filter(Usage::stillCompiling).count() > windows.size()) {
            caveats.add(
                    "The JIT was still compiling, so this is not the steady state: later messages may cost far less.");
        }
        if (hasShortLivedThreads()) {
            caveats.add("The program keeps starting threads, so the processor time is that of the whole process,"
                    + " including the JIT and the garbage collector.");
        }
        return caveats;
    }

    /** Per message, for each pair. */
    List<Double> processorNs() {
        ToLongFunction<ProcessorTime> part =
                hasShortLivedThreads() ? ProcessorTime::processNs : ProcessorTime::threadsNs;
        return perMessage(window -> part.applyAsLong(window.processor()));
    }

    List<Double> elapsedNs() {
        return perMessage(Usage::elapsedNs);
    }

    List<Double> bytes() {
        return perMessage(Usage::bytes);
    }

    private List<Double> perMessage(ToLongFunction<Usage> total) {
        return windows.stream()
                .map(window -> (double) total.applyAsLong(window) / window.messages())
                .toList();
    }

    private boolean hasShortLivedThreads() {
        return windows.stream().anyMatch(Usage::hasShortLivedThreads);
    }
}
