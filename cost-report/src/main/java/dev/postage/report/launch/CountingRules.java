package dev.postage.report.launch;

import dev.postage.report.runs.MetricLabels;
import dev.postage.report.runs.ThreadFilter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which part of a program's work the agent counts, and which clock it gives the program.
 *
 * @param deliveryPoints methods or annotations at which a delivery is handled; if empty, whole runs are counted
 * @param inside count only these methods, what they call and the tasks that they hand over; if empty, everything is
 *     counted
 * @param excluded class name patterns left uncounted
 * @param threads the threads that do the work
 * @param clock the clock that the program sees
 * @param metrics the labels of the metrics that are only measured on request, such as
 *     {@code calls(com.acme.Prices#lookUp)}
 */
public record CountingRules(
        List<String> deliveryPoints,
        List<String> inside,
        List<String> excluded,
        ThreadFilter threads,
        Clock clock,
        List<String> metrics) {

    public CountingRules {
        deliveryPoints = List.copyOf(deliveryPoints);
        inside = List.copyOf(inside);
        excluded = List.copyOf(excluded);
        metrics = metrics.stream().distinct().sorted().toList();
    }

    /** The labels of the metrics that the agent is asked to count. Peak memory takes a run of its own. */
    public List<String> countedMetrics() {
        return metrics.stream().filter(MetricLabels::isRequested).toList();
    }

    /** The same rules for other methods. */
    public CountingRules at(List<String> otherDeliveryPoints, List<String> otherInside) {
        return new CountingRules(otherDeliveryPoints, otherInside, excluded, threads, clock, metrics);
    }

    CountingRules withThreads(ThreadFilter others) {
        return new CountingRules(deliveryPoints, inside, excluded, others, clock, metrics);
    }

    CountingRules withClock(Clock other) {
        return new CountingRules(deliveryPoints, inside, excluded, threads, other, metrics);
    }

    CountingRules withMetrics(List<String> labels) {
        List<String> all = Stream.concat(metrics.stream(), labels.stream()).toList();
        return new CountingRules(deliveryPoints, inside, excluded, threads, clock, all);
    }
}
