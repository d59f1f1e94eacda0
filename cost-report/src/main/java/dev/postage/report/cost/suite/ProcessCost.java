package dev.postage.report.cost.suite;

import dev.postage.report.runs.Counts;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All the work of the JVMs that have handled requests, in parts that add up.
 *
 * @param servingMs the time since the first request, added up over the JVMs
 * @param startup the work before the first request, outside tests
 * @param requests without the work that also counts towards a test
 * @param background the later work of no test or request, by group of threads
 */
public record ProcessCost(
        long servingMs, Counts startup, Counts tests, Counts requests, SortedMap<String, Counts> background) {
    /** Adds another JVM. */
    public ProcessCost plus(ProcessCost other) {
        SortedMap<String, Counts> groups = new TreeMap<>(background);
        other.background.forEach((name, cost) -> groups.merge(name, cost, Counts::plus));
        return new ProcessCost(
                servingMs + other.servingMs,
                startup.plus(other.startup),
                tests.plus(other.tests),
                requests.plus(other.requests),
                groups);
    }

    /** The sum of all parts. */
    public Counts total() {
        return background.values().stream().reduce(startup.plus(tests).plus(requests), Counts::plus);
    }
}
