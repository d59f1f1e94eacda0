package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.Middle;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Works out the steady cost in the built-in metrics that are counted in methods. JVMs that run the same bytecode may still differ
 * in these, for example in how many bytes each read returns.
 *
 * <p>If all JVMs agree on a metric for the same messages, it is the difference of two runs, like the standard metrics. Otherwise
 * that difference would include the noise of the first messages, so the metric is read from within each JVM's own run, and has a
 * spread.
 */
final class BuiltInCosts {
    private final List<RunSet> measurements;
    private final Set<String> uncounted = new HashSet<>();
    private final Set<String> varying = new HashSet<>();

    BuiltInCosts(List<RunSet> measurements) {
        this.measurements = measurements;
        measurements.forEach(runs -> uncounted.addAll(runs.uncountedMetrics().keySet()));
        totalsOfSameMessages().forEach(totals -> {
            Spread spread = Spread.of(totals);
            varying.addAll(spread.highest().minus(spread.lowest()).extra().keySet());
        });
        varying.removeIf(label -> !isCountedInMethods(label));
    }

    private List<List<Counts>> totalsOfSameMessages() {
        Map<Long, List<Counts>> beginnings = new TreeMap<>();
        Map<Long, List<Counts>> wholeRuns = new TreeMap<>();
        for (Run run : jvms()) {
            run.beginnings().forEach((deliveries, tally) -> add(beginnings, deliveries, tally));
            add(wholeRuns, run.n(), run.measured());
        }
        List<List<Counts>> groups = new ArrayList<>(beginnings.values());
        groups.addAll(wholeRuns.values());
        if (jvms().size() == 1) {
            // a single JVM can only be compared with itself
            RunSet only = measurements.getFirst();
            List<Counts> windows =
                    ownWindows(only, only.upper()).map(Tally::total).toList();
            if (windows.stream().map(Counts::exactPart).distinct().count() == 1) {
                groups.add(windows);
            }
        }
        return groups;
    }

    private static void add(Map<Long, List<Counts>> groups, long deliveries, Tally tally) {
        groups.computeIfAbsent(deliveries, _ -> new ArrayList<>()).add(tally.total());
    }

    private List<Run> jvms() {
        return measurements.stream()
                .flatMap(runs -> Stream.concat(
                        runs.largest().stream(), runs.oneJvm() ? Stream.empty() : runs.repeated(runs.lower()).stream()))
                .toList();
    }

    /** The steady cost of one measurement, given the difference of its runs. */
    Tally steady(RunSet runs, Tally difference) {
        Tally own = varying.isEmpty()
                ? difference
                : ownWindows(runs, runs.upper()).findFirst().orElse(difference);
        // subtracting the difference's surplus leaves each varying metric at the JVM's own value, in every method
        Tally surplus = difference.minus(own).map(this::varyingPart);
        return plausible(difference.minus(new Tally(surplus.total(), surplus.methods(), new TreeMap<>())));
    }

    /** The figures of one measurement, with the steady cost that {@link #steady} gives. */
    Figures figures(RunSet runs) {
        Figures difference = Figures.of(runs);
        Counts own = varying.isEmpty()
                ? difference.steady()
                : ownWindows(runs, runs.upper()).findFirst().map(Tally::total).orElse(difference.steady());
        return figures(difference, replaceVarying(difference.steady(), own));
    }

    /** These figures with another steady cost, and without the metrics that any JVM could not count. */
    Figures figures(Figures figures, Counts steady) {
        return new Figures(
                figures.messages(),
                plausible(steady),
                counted(figures.cold()),
                counted(figures.run()),
                figures.metrics().stream()
                        .filter(metric -> !uncounted.contains(metric.label()))
                        .toList());
    }

    /**
     * The range of the varying metrics around a steady cost; all others have none.
     *
     * @param pricing adds the estimate of time to each value
     */
    Spread spread(Counts steady, UnaryOperator<Counts> pricing) {
        List<Counts> values = new ArrayList<>(List.of(steady));
        if (!varying.isEmpty()) {
            measurements.stream()
                    .flatMap(BuiltInCosts::samples)
                    .forEach(sample -> values.add(plausible(replaceVarying(steady, sample))));
        }
        values.replaceAll(pricing);
        Spread range = Spread.of(values);
        return range.lowest().equals(range.highest())
                ? Spread.none(values.getFirst())
                : new Spread(range.lowest(), range.highest(), jvms().size());
    }

    /** Every estimate of the steady cost that a measurement has. */
    private static Stream<Counts> samples(RunSet runs) {
        List<Counts> own = runs.largest().stream()
                .flatMap(run -> ownWindows(runs, run))
                .map(Tally::total)
                .toList();
        if (!own.isEmpty()) {
            return Stream.concat(own.stream(), PerJvmCosts.ofSmallerRuns(List.of(runs)).stream());
        }
        return runs.largest().stream()
                .flatMap(larger -> runs.repeated(runs.lower()).stream()
                        .map(smaller -> larger.measured()
                                .total()
                                .minus(smaller.measured().total())));
    }

    /** The second half and the middle half of a largest run, if the agent read its counters there. */
    private static Stream<Tally> ownWindows(RunSet runs, Run run) {
        Optional<Tally> secondHalf =
                Optional.ofNullable(run.beginnings().get(runs.lower().n())).map(run.measured()::minus);
        Optional<Tally> middle =
                run.middle().filter(half -> half.messages() == runs.messages()).map(Middle::tally);
        return Stream.concat(secondHalf.stream(), middle.stream());
    }

    private Counts replaceVarying(Counts counts, Counts source) {
        return counts.minus(varyingPart(counts.minus(source)));
    }

    private Counts varyingPart(Counts counts) {
        return counts.retaining(varying).builtInPart();
    }

    /** Drops uncounted metrics, and uses zero if the smaller run happened to count more than the larger one. */
    Tally plausible(Tally tally) {
        return tally.map(this::plausible);
    }

    private Counts plausible(Counts counts) {
        return counted(counts).filter(key -> counts.extra(key) > 0 || !isCountedInMethods(Items.metricOf(key)));
    }

    private Counts counted(Counts counts) {
        return counts.filter(key -> !uncounted.contains(Items.metricOf(key)));
    }

    private static boolean isCountedInMethods(String label) {
        return MetricId.parse(label)
                .map(MetricId::type)
                .filter(type -> type.isBuiltIn() && !type.isRetained())
                .isPresent();
    }
}
