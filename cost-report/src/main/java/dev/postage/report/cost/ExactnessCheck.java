package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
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
                && measurements.getFirst().oneJvm()
                && measurements.getFirst().controls().isEmpty()) {
            return Segments.exactness(measurements.getFirst().upper());
        }
        OptionalLong deliveries = commonDeliveries();
        boolean repeated = measurements.size() > 1;
        if (deliveries.isEmpty()
                && !repeated
                && measurements.getFirst().controls().isEmpty()) {
            return Proportionality.holds(measurements.getFirst().runs())
                    ? new Exactness.Identical(new Exactness.Comparison(1, Proportionality.RUNS, OptionalLong.empty()))
                    : new Exactness.Once();
        }
        if (deliveries.isPresent()) {
            long common = deliveries.getAsLong();
            if (compare(comparison(deliveries), common, beginnings(common)) instanceof Exactness.Differing differing) {
                return dependsOnMessageCount() ? differing.because(Cause.NUMBER_OF_MESSAGES) : differing;
            }
        }
        return differenceInControls()
                .or(this::differenceInSteadyCosts)
                .or(this::differenceInSingleRuns)
                .orElseGet(() -> new Exactness.Identical(controlled(comparison(deliveries))));
    }

    /** Whether both runs were repeated with identical counts, so that only their size can explain a difference. */
    private boolean dependsOnMessageCount() {
        return measurements.stream()
                .allMatch(set -> Stream.of(set.lower(), set.upper())
                        .map(set::repeated)
                        .allMatch(same -> same.size() > 1
                                && same.stream()
                                        .allMatch(run -> run.measured()
                                                .agreesWith(same.getFirst().measured()))));
    }

    private Optional<Exactness> differenceInControls() {
        for (RunSet set : measurements) {
            for (Run control : set.controls()) {
                if (compareRuns(1, List.of(set.peer(control), control)) instanceof Exactness.Differing differing) {
                    return Optional.of(differing);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Exactness> differenceInSteadyCosts() {
        Exactness found = compare(
                comparison(OptionalLong.empty()), measurements.getFirst().messages(), steady);
        return found instanceof Exactness.Differing ? Optional.of(found) : Optional.empty();
    }

    private Optional<Exactness> differenceInSingleRuns() {
        if (measurements.getFirst().further().isEmpty()) {
            return Optional.empty();
        }
        for (Run run : measurements.getFirst().all()) {
            List<Run> sameSize = measurements.stream().map(set -> set.peer(run)).toList();
            if (compareRuns(measurements.size(), sameSize) instanceof Exactness.Differing differing) {
                return Optional.of(differing);
            }
        }
        return Optional.empty();
    }

    /** Compares runs of the same size, which come from the given number of measurements. */
    private static Exactness compareRuns(int measurements, List<Run> runs) {
        long deliveries = runs.getFirst().n();
        Exactness.Comparison comparison =
                new Exactness.Comparison(measurements, runs.size(), OptionalLong.empty(), OptionalLong.of(deliveries));
        return compare(comparison, deliveries, runs.stream().map(Run::measured).toList());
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
        return comparison.controlling(measurements.getFirst().controls().stream()
                .map(Run::n)
                .distinct()
                .toList());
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

    /** Compares tallies of the same messages, which are identical if they agree in every method. */
    static Exactness compare(Exactness.Comparison comparison, long messages, List<Tally> compared) {
        if (compared.stream().skip(1).allMatch(compared.getFirst()::agreesWith)) {
            return new Exactness.Identical(comparison);
        }
        List<Tally> tallies = compared.stream().map(Tally::exactPart).toList();
        List<MethodSpread> spreads = MethodSpreads.of(tallies);
        List<Counts> totals = tallies.stream().map(Tally::total).toList();
        return new Exactness.Differing(
                comparison,
                messages,
                MethodSpreads.each(totals, Math::min),
                MethodSpreads.each(totals, Math::max),
                spreads,
                NondeterminismSources.of(tallies.getFirst(), spreads));
    }
}
