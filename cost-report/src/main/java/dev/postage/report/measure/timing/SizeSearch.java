package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds out, with growing runs, how many messages let the JIT finish and how many more can be timed. Each instance
 * searches once.
 */
final class SizeSearch {
    private static final long MS = 1_000_000;
    private static final long MIN_WARM_UP_NS = 400 * MS;

    /** A JIT that is still busy after this is not waited for, because every pair of JVMs repeats the warm-up. */
    private static final long MAX_WARM_UP_NS = 2_500 * MS;

    private static final long WINDOW_NS = 900 * MS;

    /** A smaller difference between two JVMs may be nothing but noise. */
    private static final long NOISE_NS = 40 * MS;

    private static final int MAX_GROWTH = 20;

    private final Stopwatch stopwatch;
    private final long step;
    private final long most;
    private final List<Usage> runs = new ArrayList<>();
    private Optional<String> limit = Optional.empty();

    /**
     * The numbers of messages of the two JVMs whose difference is timed.
     *
     * @param warmUp the number of messages of the shorter JVM
     * @param timed how many more the longer JVM handles
     * @param limit why the runs are shorter than they should be, as a clause
     */
    record RunSizes(long warmUp, long timed, Optional<String> limit) {}

    /**
     * @param step a number of messages that the program is known to handle; all runs are multiples of it
     * @param most the largest number of messages for one run
     */
    SizeSearch(Stopwatch stopwatch, long step, long most) {
        this.stopwatch = stopwatch;
        this.step = step;
        this.most = most / step * step;
    }

    /** @throws LaunchException if the program fails at once, or cannot handle enough messages to be timed */
    RunSizes sizes() throws LaunchException, InterruptedException {
        runs.add(stopwatch.run(step));
        while (limit.isEmpty() && workNs(last()) < MIN_WARM_UP_NS) {
            grow(0, workNs(last()), MIN_WARM_UP_NS * 5 / 4);
        }
        Usage warm = last();
        while (limit.isEmpty()) {
            Usage window = last().minus(warm);
            // a long warm-up varies more, so it needs a longer window
            long wantedNs = Math.max(WINDOW_NS, warm.elapsedNs() / 2);
            if (window.messages() == 0) {
                grow(0, workNs(warm), workNs(warm) + wantedNs);
            } else if (window.elapsedNs() < wantedNs * 2 / 3) {
                grow(warm.messages(), window.elapsedNs(), wantedNs);
            } else if (window.stillCompiling() && workNs(last()) < MAX_WARM_UP_NS) {
                warm = last();
            } else {
                double needed = Math.min(1, (double) wantedNs / window.elapsedNs());
                return new RunSizes(warm.messages(), rounded(window.messages() * needed), limit);
            }
        }
        return withinLimit();
    }

    /** Runs enough messages for those after {@code from} to take {@code wantedNs}, if they took {@code tookNs} so far. */
    private void grow(long from, long tookNs, long wantedNs) throws InterruptedException {
        double factor = Math.max(1.5, Math.min(MAX_GROWTH, (double) wantedNs / Math.max(1, tookNs)));
        long messages = Math.min(most, from + rounded((last().messages() - from) * factor));
        if (messages <= last().messages()) {
            limit = Optional.of(String.format(Locale.ROOT, "a run is limited to %,d messages", most));
            return;
        }
        try {
            runs.add(stopwatch.run(messages));
        } catch (LaunchException e) {
            limit = Optional.of(e.getMessage());
        }
    }

    /** The first third of the largest run that succeeded is the warm-up. */
    private RunSizes withinLimit() throws LaunchException, InterruptedException {
        long warmUp = rounded(last().messages() / 3.0);
        if (warmUp >= last().messages()
                || workNs(last()) < NOISE_NS
                || last().minus(stopwatch.run(warmUp)).elapsedNs() < NOISE_NS) {
            throw new LaunchException(String.format(
                    Locale.ROOT,
                    "with %,d messages the program takes barely longer than with fewer, and %s",
                    last().messages(),
                    limit.orElseThrow()));
        }
        return new RunSizes(warmUp, last().messages() - warmUp, limit);
    }

    /** The time that a run spent on messages. The quickest run stands for the startup. */
    private long workNs(Usage run) {
        return run.elapsedNs() - runs.stream().mapToLong(Usage::elapsedNs).min().orElseThrow();
    }

    private long rounded(double messages) {
        return (long) Math.ceil(messages / step) * step;
    }

    private Usage last() {
        return runs.getLast();
    }
}
