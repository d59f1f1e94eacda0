package dev.postage.report.cost;

import static dev.postage.report.runs.NoiseThresholds.BACKGROUND_WORK_DIVISOR;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Estimates the work that uncounted threads do for messages.
 *
 * <p>During the middle of a run, this is the lowest value of any JVM. Work that is done later, for instance on queued
 * messages, shows only as a difference between whole runs. That difference includes start-up noise, so it is used only
 * if it is large.
 */
final class BackgroundWork {
    private BackgroundWork() {}

    /** By pool, over the messages of the steady cost. */
    static SortedMap<String, Counts> of(RunSet runs) {
        TreeMap<String, Counts> others = new TreeMap<>();
        for (Run larger : runs.largest()) {
            larger.threads().forEach((name, totals) -> {
                if (!totals.included() && !ThreadFilter.isService(name)) {
                    others.put(ThreadFilter.pool(name), Counts.ZERO);
                }
            });
        }
        Counts chosen = runs.steady().total();
        others.replaceAll((pool, none) -> {
            Counts later = inWholeRuns(runs, pool);
            Counts meanwhile = inTheMiddle(runs, pool);
            Counts work = later.instructions() > chosen.instructions() / BACKGROUND_WORK_DIVISOR
                            && later.instructions() > meanwhile.instructions()
                    ? later
                    : meanwhile;
            // one call may matter however few instructions it takes, so requested metrics need not be large
            Counts requested = later.combine(meanwhile, Math::max).exactPart();
            return new Counts(work.instructions(), work.blocks(), work.bytes(), requested.extra())
                    .plus(work.builtInPart());
        });
        others.values().removeIf(work -> work.exactPart().equals(Counts.ZERO));
        return Collections.unmodifiableSortedMap(others);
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
        Counts smaller = MethodSpreads.each(
                runs.repeated(runs.lower()).stream().map(run -> of(run, pool)).toList(), Math::max);
        Counts larger = MethodSpreads.each(
                runs.largest().stream().map(run -> of(run, pool)).toList(), Math::min);
        Counts more = larger.minus(smaller);
        return more.positivePart();
    }

    private static Counts of(Run run, String pool) {
        return run.threads().entrySet().stream()
                .filter(thread -> ThreadFilter.pool(thread.getKey()).equals(pool))
                .map(thread -> thread.getValue().counts())
                .reduce(Counts.ZERO, Counts::plus);
    }
}
