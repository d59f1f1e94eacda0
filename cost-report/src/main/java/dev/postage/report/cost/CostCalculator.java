package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * Computes the {@link Cost} of a scenario from its measurements.
 *
 * <p>The steady cost is normally the larger run minus the smaller one. If the JVMs disagree, that difference includes
 * the noise of both. Unless the scenario is declared to be exact or to vary, each JVM's cost is then read from the
 * middle of its own run. The two approaches cover different messages, so if their results differ, the other result is
 * kept for comparison with a baseline that used it.
 */
final class CostCalculator {

    private final List<RunSet> measurements;
    private final List<Tally> steady;
    private final Owners owners;
    private final BuiltInCosts builtIn;
    private final TimeCosts time;

    CostCalculator(List<RunSet> measurements, Owners owners) {
        requireSameRunSizes(measurements);
        this.measurements = List.copyOf(measurements);
        this.steady = measurements.stream().map(RunSet::steady).toList();
        this.owners = owners.with(OwnCode.of(measurements.getFirst().fingerprint()));
        this.builtIn = new BuiltInCosts(this.measurements);
        this.time = new TimeCosts(this.measurements);
    }

    Cost cost(Scenario scenario) {
        Cost counted = DefinedClasses.addedTo(withoutRetainedMemory(scenario));
        Cost cost = BackgroundCost.addedTo(RetainedCosts.addedTo(counted, measurements), measurements);
        return cost.withMessages(MessageCosts.of(measurements, cost.repeatable()));
    }

    private Cost withoutRetainedMemory(Scenario scenario) {
        if (isService()) {
            return fromEachJvm(scenario, new Exactness.Once(), new PerJvmCosts(steady, false));
        }
        Exactness exactness = new ExactnessCheck(measurements, steady).exactness();
        if (scenario.expectation() != Expectation.OPEN) {
            return fromRunDifference(scenario, exactness);
        }
        return switch (exactness) {
            case Exactness.Once _ -> fromRunDifference(scenario, exactness);
            case Exactness.Identical _ -> ofSeveralJvms(scenario, exactness, /* agreed= */ true);
            case Exactness.Differing _ -> ofSeveralJvms(scenario, exactness, /* agreed= */ false);
        };
    }

    private Cost ofSeveralJvms(Scenario scenario, Exactness exactness, boolean agreed) {
        PerJvmCosts perJvm = PerJvmCosts.of(measurements);

        Cost cost = agreed ? fromRunDifference(scenario, exactness) : fromEachJvm(scenario, exactness, perJvm);
        if (!perJvm.middle() || dependsOnMessageCount(exactness)) {
            return cost;
        }
        Cost other = fromEachJvm(scenario, exactness, agreed ? perJvm : PerJvmCosts.ofSecondHalves(measurements));
        return cost.spread().overlaps(other.spread()) ? cost : cost.withOtherWindow(other);
    }

    private static boolean dependsOnMessageCount(Exactness exactness) {
        return exactness instanceof Exactness.Differing differing
                && differing.methods().stream().allMatch(method -> method.cause() == Cause.NUMBER_OF_MESSAGES);
    }

    /** The median of the costs that the JVMs measured individually. Their whole runs need not agree. */
    private Cost fromEachJvm(Scenario scenario, Exactness ofWholeRuns, PerJvmCosts perJvm) {
        boolean dependsOnCount = dependsOnMessageCount(ofWholeRuns);
        List<Tally> tallies = perJvm.tallies().stream().map(builtIn::plausible).toList();
        int median = medianIndex(tallies);
        Tally tally = tallies.get(median);
        RunSet runs = measurements.get(median % measurements.size());
        Figures figures = time.priced(builtIn.figures(Figures.of(runs), tally.total()));
        Exactness exactness = ExactnessCheck.compare(comparison(perJvm, runs.messages()), runs.messages(), tallies);
        if (dependsOnCount && exactness instanceof Exactness.Identical) {
            exactness = ofWholeRuns;
        }
        List<Counts> values = new ArrayList<>(tallies.stream().map(Tally::total).toList());
        if (dependsOnCount) {
            // the cost in the smaller runs is just as valid, so the spread includes it
            values.addAll(PerJvmCosts.ofSmallerRuns(measurements));
        }
        Spread spread = Spread.of(values.stream().map(time::priced).toList());
        List<Figures> repeats = measurements.size() == 1
                ? List.of(figures)
                : measurements.stream().map(builtIn::figures).map(time::priced).toList();
        Stability stability = new Stability(exactness, Optional.empty(), repeats, spread, Optional.empty());
        return new Cost(scenario, figures, breakdown(tally, runs), stability, runs, CostDiagnosis.NONE);
    }

    private Exactness.Comparison comparison(PerJvmCosts perJvm, long messages) {
        int compared = perJvm.tallies().size();
        if (isService()) {
            // its measurements share a JVM, so they never show that a cost is exact
            return new Exactness.Comparison(compared, compared > 1 ? 1 : 0, OptionalLong.empty());
        }
        return perJvm.middle()
                ? Exactness.Comparison.ofMiddle(measurements.size(), compared, messages)
                : new Exactness.Comparison(compared, 2 * compared, OptionalLong.empty());
    }

    private boolean isService() {
        return measurements.getFirst().metadata().serviceRow().isPresent();
    }

    /** The larger run minus the smaller one, in the median measurement. */
    private Cost fromRunDifference(Scenario scenario, Exactness exactness) {
        int median = medianIndex(steady);
        RunSet runs = measurements.get(median);
        CostBreakdown breakdown = breakdown(builtIn.steady(runs, steady.get(median)), runs);
        List<Figures> unpriced = measurements.stream().map(builtIn::figures).toList();
        List<Figures> repeats = unpriced.stream().map(time::priced).toList();
        Optional<Linearity> linearity = Linearity.of(measurements, !(exactness instanceof Exactness.Differing));
        Spread spread = builtIn.spread(unpriced.get(median).steady(), time::priced);
        Stability stability = new Stability(exactness, linearity, repeats, spread, Optional.empty());
        return new Cost(scenario, repeats.get(median), breakdown, stability, withAllOutliers(runs), CostDiagnosis.NONE);
    }

    private CostBreakdown breakdown(Tally tally, RunSet runs) {
        SortedMap<MethodKey, Counts> methods = time.priced(tally.methods(), runs);
        SortedMap<MethodKey, Counts> cold =
                TimeCosts.withoutWork(runs.cold().whole().methods());
        return new CostBreakdown(methods, tally.types(), owners.split(methods), owners.split(cold));
    }

    /** The runs of one measurement, with the outliers that were discarded from all of them. */
    private RunSet withAllOutliers(RunSet runs) {
        List<Run> disturbed =
                measurements.stream().flatMap(set -> set.disturbed().stream()).toList();
        return new RunSet(runs.runs(), runs.further(), runs.controls(), disturbed, runs.oneJvm());
    }

    private static int medianIndex(List<Tally> tallies) {
        List<Integer> byCost = IntStream.range(0, tallies.size())
                .boxed()
                .sorted(Comparator.comparing(index -> tallies.get(index).total(), Counts.BY_COST))
                .toList();
        return byCost.get((byCost.size() - 1) / 2);
    }

    private static void requireSameRunSizes(List<RunSet> measurements) {
        List<List<Long>> numbers =
                measurements.stream().map(CostCalculator::deliveries).distinct().toList();
        if (numbers.size() != 1) {
            throw new IllegalArgumentException(
                    "need at least one measurement, and the same numbers of deliveries in each, but got " + numbers);
        }
    }

    private static List<Long> deliveries(RunSet runs) {
        return runs.all().stream().map(Run::n).toList();
    }
}
