package dev.postage.report.runs;

import dev.postage.agent.counts.RepeatedCall;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the numbers of a run cover, and what they depend on.
 *
 * @param coverage the classes that were counted, and those that were not
 * @param extraMetrics the labels of the metrics that were counted besides the standard ones
 * @param uncountedMetrics why built-in metrics could not be counted, by label
 * @param work the kinds of work in each method, for the time estimate
 * @param passes when the code that could not be instrumented ran, by its {@link Coverage.Uncounted#className}
 * @param repeats the calls that the agent watched for repeated work
 */
public record RunScope(
        RunMetadata metadata,
        Coverage coverage,
        List<String> extraMetrics,
        SortedMap<String, String> uncountedMetrics,
        MethodWork work,
        Map<String, UncountedReach.Passes> passes,
        List<RepeatedCall> repeats) {

    public RunScope {
        extraMetrics = List.copyOf(extraMetrics);
        uncountedMetrics = Collections.unmodifiableSortedMap(new TreeMap<>(uncountedMetrics));
    }

    RunScope with(RunMetadata other, Coverage covered) {
        return new RunScope(other, covered, extraMetrics, uncountedMetrics, work, passes, repeats);
    }

    /** This scope, with the reasons why another lacks further metrics. */
    RunScope withUncountedMetricsOf(RunScope other) {
        SortedMap<String, String> uncounted = new TreeMap<>(other.uncountedMetrics);
        uncounted.putAll(uncountedMetrics);
        return new RunScope(metadata, coverage, extraMetrics, uncounted, work, passes, repeats);
    }
}
