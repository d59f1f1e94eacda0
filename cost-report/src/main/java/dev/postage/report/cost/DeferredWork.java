package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import java.util.List;

/** Estimates the work that is done for messages after the last delivery has ended, which the steady cost misses. */
final class DeferredWork {
    private DeferredWork() {}

    static Counts of(RunSet runs) {
        List<Counts> larger = after(runs.largest());
        List<Counts> smaller = after(runs.repeated(runs.lower()));
        if (larger.isEmpty() || smaller.isEmpty()) {
            return Counts.ZERO;
        }
        Counts more = MethodSpreads.each(larger, Math::min).minus(MethodSpreads.each(smaller, Math::max));
        return more.positivePart();
    }

    private static List<Counts> after(List<Run> runs) {
        return runs.stream()
                .flatMap(run -> run.middle().stream())
                .map(middle -> middle.after().exactPart())
                .toList();
    }
}
