package dev.postage.report.baseline;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.TimeEstimate;
import java.util.List;

/**
 * What a scenario cost, by call path.
 *
 * @param scenario its name
 * @param messages how many messages the counts are for, at least 1
 * @param unit the unit of the instruction counts, in words
 * @param jdk the version of the JDK that ran it
 * @param tree the counts
 * @param metrics the metrics that were measured, the standard ones first; the counts say nothing about any other
 * @param packages the program's own packages and classes, separated by spaces; empty if they are unknown
 */
public record RecordedTree(
        String scenario,
        long messages,
        String unit,
        String jdk,
        CallTree tree,
        List<MetricId> metrics,
        String packages) {
    public RecordedTree {
        metrics = List.copyOf(metrics);
    }

    /** A tree whose own code is unknown. */
    public RecordedTree(
            String scenario, long messages, String unit, String jdk, CallTree tree, List<MetricId> metrics) {
        this(scenario, messages, unit, jdk, tree, metrics, "");
    }

    /** This tree with these own packages. */
    public RecordedTree withPackages(String own) {
        return new RecordedTree(scenario, messages, unit, jdk, tree, metrics, own);
    }

    /** This tree without an estimate of time. */
    RecordedTree withoutTime() {
        return new RecordedTree(
                scenario,
                messages,
                unit,
                jdk,
                tree.map((_, counts) -> TimeEstimate.removedFrom(counts)),
                metrics.stream().filter(metric -> !metric.type().isTime()).toList(),
                packages);
    }
}
