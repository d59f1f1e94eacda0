package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.TimeEstimate;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Prices the work in the parts of a cost. Only the steady cost gets an estimate of time, because the prices are those of fully
 * compiled code. If any JVM lacks what the estimate needs, the work is dropped instead.
 */
final class TimeCosts {
    private final boolean known;

    TimeCosts(List<RunSet> measurements) {
        this.known = measurements.stream()
                .flatMap(runs -> runs.made().stream())
                .allMatch(run -> run.scope().work().isKnown());
    }

    Counts priced(Counts steady) {
        return known ? TimeEstimate.priced(steady) : TimeEstimate.withoutWork(steady);
    }

    Figures priced(Figures figures) {
        return new Figures(
                figures.messages(),
                priced(figures.steady()),
                TimeEstimate.withoutWork(figures.cold()),
                TimeEstimate.withoutWork(figures.run()),
                figures.metricsAnd(known ? List.of(TimeEstimate.LABEL) : List.of()));
    }

    /** @param methods the steady cost of these runs, by method */
    SortedMap<MethodKey, Counts> priced(SortedMap<MethodKey, Counts> methods, RunSet runs) {
        return known ? runs.upper().scope().work().priced(methods) : withoutWork(methods);
    }

    static SortedMap<MethodKey, Counts> withoutWork(SortedMap<MethodKey, Counts> methods) {
        SortedMap<MethodKey, Counts> left = new TreeMap<>(methods);
        left.replaceAll((_, counts) -> TimeEstimate.withoutWork(counts));
        return left;
    }
}
