package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the JVMs of one scenario, method by method, to decide whether its numbers are exact.
 *
 * <p>The runs of N and 2N messages handle the same first messages, so every measurement is already a check by two JVMs.
 * They are compared from the start of the first delivery to the latest snapshot that both have, excluding the last
 * delivery of either.
 *
 * <p>A single measurement may also have control runs, which repeat the largest run, or the last two if their first
 * deliveries cannot be compared. A control must match the run that it repeats from the first delivery to the last, or
 * over the whole run if there is no delivery point. Runs without a delivery point need none if their counts are
 * {@linkplain Proportionality proportional}.
 *
 * <p>Repeated measurements must have the same steady cost. If linearity is being proven, they must also have the same
 * counts in every run.
 *
 * <p>Only the {@linkplain Counts#exactPart() exact part} of the counts is compared.
 */
final class ExactnessCheck {
    private final List<RunSet> measurements;
    private final List<Tally> steady;

    ExactnessCheck(List<RunSet> measurements, List<Tally> steady) {
        this.measurements = measurements;
        this.steady = steady;
    }

    Exactness exactness() {
        if (measurements.size() == 1
                && measurements.get(0).oneJvm()
                && measurements.get(0).controls().isEmpty()) {
            return Segments.exactness(measurements.get(0).upper());
        }
        OptionalLong deliveries = commonDeliveries();
        boolean repeated = measurements.size() > 1;
        if (deliveries.isEmpty() && !repeated && measurements.get(0).controls().isEmpty()) {
            return Proportionality.holds(measurements.get(0).runs())
                    ? new Exactness.Identical(new Exactness.Comparison(1, Proportionality.RUNS, OptionalLong.empty()))
                    : new Exactness.Once();
        }
        return firstDeliveries(deliveries)
                .or(this::controls)
                .or(this::steadyDifferences)
                .or(this::singleRuns)
                .map(Exactness.class::cast)
                .orElseGet(() -> new Exactness.Identical(controlled(comparison(deliveries))));
    }

    private Optional<Exactness.Differing> firstDeliveries(OptionalLong deliveries) {
        return deliveries.isEmpty()
                ? Optional.empty()
                : differing(comparison(deliveries), deliveries.getAsLong(), beginnings(deliveries.getAsLong()))
                        .map(differing ->
                                dependsOnMessageCount() ? differing.because(Cause.NUMBER_OF_MESSAGES) : differing);
    }

    /** Whether both runs were repeated with identical counts, so that only their size can explain a difference. */
    private boolean dependsOnMessageCount() {
        return measurements.stream()
                .allMatch(set -> Stream.of(set.lower(), set.upper())
                        .map(set::repeated)
                        .allMatch(same -> same.size() > 1
                                && same.stream()
                                        .allMatch(run -> run.measured()
                                                .agreesWith(same.get(0).measured()))));
    }

    private Optional<Exactness.Differing> controls() {
        return measurements.stream().flatMap(set -> control(set).stream()).findFirst();
    }

    private static Optional<Exactness.Differing> control(RunSet set) {
        return set.controls().stream()
                .flatMap(control -> differing(
                        new Exactness.Comparison(1, 2, OptionalLong.empty(), OptionalLong.of(control.n())),
                        control.n(),
                        List.of(set.controlled(control).measured(), control.measured()))
                        .stream())
                .findFirst();
    }

    private Optional<Exactness.Differing> steadyDifferences() {
        return differing(comparison(OptionalLong.empty()), measurements.get(0).messages(), steady);
    }

    private Optional<Exactness.Differing> singleRuns() {
        if (measurements.get(0).further().isEmpty()) {
            return Optional.empty();
        }
        int runs = measurements.get(0).all().size();
        return IntStream.range(0, runs)
                .boxed()
                .flatMap(run -> singleRun(run).stream())
                .findFirst();
    }

    private Optional<Exactness.Differing> singleRun(int run) {
        long deliveries = measurements.get(0).all().get(run).n();
        Exactness.Comparison comparison = new Exactness.Comparison(
                measurements.size(), measurements.size(), OptionalLong.empty(), OptionalLong.of(deliveries));
        List<Tally> same =
                measurements.stream().map(set -> set.all().get(run).measured()).toList();
        return differing(comparison, deliveries, same);
    }

    private OptionalLong commonDeliveries() {
        TreeSet<Long> common =
                new TreeSet<>(runs().findFirst().orElseThrow().beginnings().keySet());
        runs().forEach(run -> common.retainAll(run.beginnings().keySet()));
        return common.isEmpty() ? OptionalLong.empty() : OptionalLong.of(common.last());
    }

    private Exactness.Comparison comparison(OptionalLong deliveries) {
        return new Exactness.Comparison(measurements.size(), (int) runs().count(), deliveries);
    }

    /** Adds the sizes of the runs that a control run confirmed. */
    private Exactness.Comparison controlled(Exactness.Comparison comparison) {
        return comparison.controlling(
                measurements.get(0).controls().stream().map(Run::n).distinct().toList());
    }

    private List<Tally> beginnings(long deliveries) {
        return runs().map(run -> run.beginnings().get(deliveries)).toList();
    }

    private Stream<Run> runs() {
        return measurements.stream()
                .flatMap(set -> Stream.concat(
                        set.oneJvm() ? Stream.of(set.upper()) : Stream.of(set.lower(), set.upper()),
                        set.controls().stream()));
    }

    /** How tallies of the same messages differ; empty if they agree in every method. */
    static Optional<Exactness.Differing> differing(
            Exactness.Comparison comparison, long messages, List<Tally> compared) {
        if (compared.stream().skip(1).allMatch(compared.get(0)::agreesWith)) {
            return Optional.empty();
        }
        List<Tally> tallies = compared.stream().map(Tally::exactPart).toList();
        List<MethodSpread> spreads = MethodSpreads.of(tallies);
        List<Counts> totals = tallies.stream().map(Tally::total).toList();
        return Optional.of(new Exactness.Differing(
                comparison,
                messages,
                MethodSpreads.each(totals, Math::min),
                MethodSpreads.each(totals, Math::max),
                spreads,
                NondeterminismSources.of(tallies.get(0), spreads)));
    }
}
