package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the threads that were not chosen do for messages. In the middle of a run it is what each JVM says at least. What comes
 * later, as when messages wait in a queue, shows in whole runs: a larger one has more of it. There the start has a part, which
 * is another one in each JVM, so that only much counts.
 */
final class BackgroundWork {
    private static final int MUCH = 10;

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
            return later.instructions() > chosen.instructions() / MUCH
                            && later.instructions() > meanwhile.instructions()
                    ? later
                    : meanwhile;
        });
        others.values().removeIf(Counts.ZERO::equals);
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
