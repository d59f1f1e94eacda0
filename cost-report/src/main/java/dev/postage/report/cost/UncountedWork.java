package dev.postage.report.cost;

import static dev.postage.report.runs.NoiseThresholds.HOUSEKEEPING_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.START_AND_END_DIVISOR;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Estimates the work for messages that the steady cost misses, as totals over the same number of messages. */
final class UncountedWork {
    private UncountedWork() {}

    /**
     * The work of uncounted threads, by pool. For the middle of a run, this is the lowest value of any JVM. Later work,
     * for instance on queued messages, shows only as a difference between whole runs, which is used if it is large.
     */
    static SortedMap<String, Counts> onOtherThreads(RunSet runs) {
        TreeMap<String, Counts> others = new TreeMap<>();
        for (Run larger : runs.largest()) {
            larger.activity().totals().forEach((name, totals) -> {
                if (!totals.included() && !ThreadFilter.isService(name)) {
                    others.put(ThreadFilter.pool(name), Counts.ZERO);
                }
            });
        }
        Counts counted = runs.steady().total();
        others.replaceAll((pool, _) -> {
            Counts wholeRuns = inWholeRuns(runs, pool);
            Counts middle = inTheMiddle(runs, pool);
            Counts work = wholeRuns.instructions() > counted.instructions() / START_AND_END_DIVISOR
                            && wholeRuns.instructions() > middle.instructions()
                    ? wholeRuns
                    : middle;
            // one call may matter however few instructions it takes, so requested metrics need not be large
            Counts requested = wholeRuns.combine(middle, Math::max).exactPart();
            return new Counts(work.instructions(), work.blocks(), work.bytes(), requested.extra())
                    .plus(work.builtInPart());
        });
        others.values().removeIf(work -> work.exactPart().equals(Counts.ZERO));
        return Collections.unmodifiableSortedMap(others);
    }

    /** The pools among these that do more than housekeeping. */
    static SortedMap<String, Counts> beyondHousekeeping(SortedMap<String, Counts> pools, Figures figures) {
        TreeMap<String, Counts> busy = new TreeMap<>(pools);
        busy.values().removeIf(counts -> !exceedsHousekeeping(counts, figures));
        return busy;
    }

    /** Even cheap work counts if it allocates an object for every other message. */
    private static boolean exceedsHousekeeping(Counts others, Figures figures) {
        boolean standard = others.instructions() > 0
                && (others.instructions() >= figures.steady().instructions() / HOUSEKEEPING_DIVISOR
                        || others.blocks() >= Math.max(2, figures.messages() / 2));
        return standard
                || others.exactPart().extra().entrySet().stream()
                        .anyMatch(extra -> extra.getValue()
                                >= Math.max(figures.steady().extra(extra.getKey()), figures.messages())
                                        / HOUSEKEEPING_DIVISOR);
    }

    private static Counts inTheMiddle(RunSet runs, String pool) {
        List<Counts> byJvm = new ArrayList<>();
        for (Run run : runs.largest()) {
            byJvm.add(run.middle().map(middle -> middle.others().get(pool)).orElse(Counts.ZERO));
        }
        return MethodSpreads.each(byJvm, Math::min);
    }

    private static Counts inWholeRuns(RunSet runs, String pool) {
        return smallestIncrease(runs, run -> Optional.of(totalOf(run, pool)));
    }

    private static Counts totalOf(Run run, String pool) {
        return run.activity().totals().entrySet().stream()
                .filter(thread -> ThreadFilter.pool(thread.getKey()).equals(pool))
                .map(thread -> thread.getValue().counts())
                .reduce(Counts.ZERO, Counts::plus);
    }

    /** The work of the counted threads after the last delivery has ended. */
    static Counts afterLastDelivery(RunSet runs) {
        return smallestIncrease(
                runs, run -> run.middle().map(middle -> middle.after().exactPart()));
    }

    /**
     * How much more of some work every larger run did than every smaller one, as far as they know it; never negative.
     */
    private static Counts smallestIncrease(RunSet runs, Function<Run, Optional<Counts>> work) {
        List<Counts> smaller = new ArrayList<>();
        List<Counts> larger = new ArrayList<>();
        runs.repeated(runs.lower()).forEach(run -> work.apply(run).ifPresent(smaller::add));
        runs.largest().forEach(run -> work.apply(run).ifPresent(larger::add));
        if (larger.isEmpty() || smaller.isEmpty()) {
            return Counts.ZERO;
        }
        return MethodSpreads.each(larger, Math::min)
                .minus(MethodSpreads.each(smaller, Math::max))
                .positivePart();
    }
}
