package dev.postage.report.cost;

import static dev.postage.report.runs.NoiseThresholds.HOUSEKEEPING_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.START_AND_END_DIVISOR;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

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
            larger.threads().forEach((name, totals) -> {
                if (!totals.included() && !ThreadFilter.isService(name)) {
                    others.put(ThreadFilter.pool(name), Counts.ZERO);
                }
            });
        }
        Counts counted = runs.steady().total();
        others.replaceAll((pool, none) -> {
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

    /** Those of these pools that do more than housekeeping. */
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
        return MethodSpreads.each(
                runs.largest().stream()
                        .map(run -> run.middle()
                                .map(middle -> middle.others().getOrDefault(pool, Counts.ZERO))
                                .orElse(Counts.ZERO))
                        .toList(),
                Math::min);
    }

    private static Counts inWholeRuns(RunSet runs, String pool) {
        return smallestIncrease(
                runs.repeated(runs.lower()).stream()
                        .map(run -> totalOf(run, pool))
                        .toList(),
                runs.largest().stream().map(run -> totalOf(run, pool)).toList());
    }

    private static Counts totalOf(Run run, String pool) {
        return run.threads().entrySet().stream()
                .filter(thread -> ThreadFilter.pool(thread.getKey()).equals(pool))
                .map(thread -> thread.getValue().counts())
                .reduce(Counts.ZERO, Counts::plus);
    }

    /** The work of the counted threads after the last delivery has ended. */
    static Counts afterLastDelivery(RunSet runs) {
        return smallestIncrease(shutdownCosts(runs.repeated(runs.lower())), shutdownCosts(runs.largest()));
    }

    private static List<Counts> shutdownCosts(List<Run> runs) {
        return runs.stream()
                .flatMap(run -> run.middle().stream())
                .map(middle -> middle.after().exactPart())
                .toList();
    }

    /** How much every larger run exceeds every smaller one; never negative. */
    private static Counts smallestIncrease(List<Counts> smaller, List<Counts> larger) {
        if (larger.isEmpty() || smaller.isEmpty()) {
            return Counts.ZERO;
        }
        return MethodSpreads.each(larger, Math::min)
                .minus(MethodSpreads.each(smaller, Math::max))
                .positivePart();
    }
}
