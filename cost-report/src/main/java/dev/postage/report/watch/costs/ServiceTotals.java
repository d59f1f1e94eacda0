package dev.postage.report.watch.costs;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.HandledRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one or more JVMs have counted since their first request. The counts have no items.
 *
 * @param requests by the name of the row
 * @param background by the name of the threads; without startup and incomplete requests, so that every number only grows
 * @param metrics the labels of the extra metrics that all JVMs have counted
 * @param problems what is missing from the counts, as clauses
 */
public record ServiceTotals(
        Map<String, Row> requests, Map<String, Counts> background, Set<String> metrics, Set<String> problems) {

    /**
     * The requests with one name.
     *
     * @param nested whether another row includes their cost
     * @param counted false if their cost cannot be trusted
     * @param first the first request in each JVM
     */
    public record Row(boolean nested, boolean counted, long failed, Runs first, Runs later) {

        /** The first and the later requests together. */
        public Runs all() {
            return first.plus(later);
        }

        /** The later requests, or the first if there are no others. */
        public Runs typical() {
            return later.count() > 0 ? later : first;
        }

        private Row plus(Row other) {
            return new Row(
                    nested || other.nested,
                    counted && other.counted,
                    failed + other.failed,
                    first.plus(other.first),
                    later.plus(other.later));
        }
    }

    /**
     * The cost of some requests.
     *
     * @param oneTime the part of the total that was one-time work
     * @param highest the maximum of each metric, including one-time work; empty if it is unknown, as in a difference
     */
    public record Runs(long count, Counts total, Counts oneTime, Optional<Counts> highest) {

        private Runs plus(Runs other) {
            return new Runs(
                    count + other.count,
                    total.plus(other.total),
                    oneTime.plus(other.oneTime),
                    highest.flatMap(these -> other.highest.map(those -> these.combine(those, Math::max))));
        }
    }

    /** The totals of a JVM that has handled a request. */
    public static ServiceTotals of(RawCounts counts) {
        CountsDecoder decoder = new CountsDecoder(counts);
        Function<Cost, Counts> decode = cost -> decoder.of(cost.with(List.of()));
        Map<String, Row> requests = new TreeMap<>();
        for (int i = 0; i < counts.points().size(); i++) {
            requests.merge(HandledRequests.name(counts.points().get(i)), row(counts, i, decode), Row::plus);
        }
        Map<String, Counts> background = new TreeMap<>();
        counts.service()
                .orElseThrow()
                .background()
                .forEach(row -> background.put(row.name(), decode.apply(row.cost())));
        background.keySet().removeAll(Set.of(ServiceCounts.STARTUP, ServiceCounts.INCOMPLETE));
        return new ServiceTotals(requests, background, metrics(counts), problems(counts));
    }

    private static Row row(RawCounts counts, int index, Function<Cost, Counts> decode) {
        PointCounts test = counts.points().get(index);
        ServiceCounts.Row row = counts.service().orElseThrow().rows().get(index);
        CodeCounts.Point details = details(counts, index);
        Counts first = decode.apply(test.first());
        Optional<Counts> highest = row.continued() ? Optional.empty() : Optional.of(decode.apply(test.highest()));
        return new Row(
                row.nested(),
                details.problem().isEmpty(),
                test.thrown(),
                new Runs(row.continued() ? 0 : 1, first, decode.apply(details.firstOneTime()), Optional.of(first)),
                new Runs(test.runs() - 1, decode.apply(test.later()), decode.apply(details.laterOneTime()), highest));
    }

    private static CodeCounts.Point details(RawCounts counts, int index) {
        return counts.code()
                .map(code -> code.points().get(index))
                .orElseGet(() -> new CodeCounts.Point(RawCosts.ZERO, RawCosts.ZERO, List.of(), 0, ""));
    }

    private static Set<String> metrics(RawCounts counts) {
        return counts.metrics().stream()
                .filter(metric -> metric.problem().isEmpty() && CountsDecoder.isCount(metric.label()))
                .flatMap(metric -> MetricId.parse(metric.label()).stream())
                .filter(metric -> metric.type().coversWholeRuns())
                .map(MetricId::label)
                .collect(Collectors.toSet());
    }

    private static Set<String> problems(RawCounts counts) {
        Set<String> problems = new TreeSet<>();
        counts.metrics().stream()
                .filter(metric -> !metric.problem().isEmpty() && CountsDecoder.isCount(metric.label()))
                .forEach(metric -> problems.add(metric.label() + " is not counted: " + metric.problem()));
        if (counts.coverage().failed().stream().anyMatch(failure -> !failure.isTransient())) {
            problems.add("some classes are not counted; 'postage read' names them");
        }
        for (int i = 0; i < counts.points().size(); i++) {
            String problem = details(counts, i).problem();
            if (!problem.isEmpty()) {
                problems.add("the cost of "
                        + HandledRequests.name(counts.points().get(i)) + " is unknown, because " + problem);
            }
        }
        return problems;
    }

    /** Adds the totals of another JVM. */
    public ServiceTotals plus(ServiceTotals other) {
        return new ServiceTotals(
                merged(requests, other.requests, Row::plus),
                merged(background, other.background, Counts::plus),
                metrics.stream().filter(other.metrics::contains).collect(Collectors.toSet()),
                Stream.concat(problems.stream(), other.problems.stream())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    static <T> Map<String, T> merged(Map<String, T> one, Map<String, T> other, BinaryOperator<T> sum) {
        Map<String, T> merged = new TreeMap<>(one);
        other.forEach((name, value) -> merged.merge(name, value, sum));
        return merged;
    }
}
