package dev.postage.report.cost;

import dev.postage.report.cost.size.Scaling;
import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.SteadyMessages;
import dev.postage.report.runs.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What one scenario costs. If it was measured several times, the numbers are those of the median measurement by steady
 * cost.
 *
 * @param scenario the scenario that was measured
 * @param figures steady, cold and whole-run numbers
 * @param runs the runs these numbers come from
 */
public record Cost(
        Scenario scenario,
        Figures figures,
        CostBreakdown breakdown,
        Stability stability,
        RunSet runs,
        CostDiagnosis diagnosis) {

    /**
     * Computes the cost.
     *
     * @param scenario the scenario that was measured
     * @param measurements one set of runs per repeat, at least one, all with the same numbers of deliveries
     * @param owners the rules that attribute classes to owners
     * @throws IllegalArgumentException if there is no measurement or if they differ in numbers of deliveries
     */
    public static Cost of(Scenario scenario, List<RunSet> measurements, Owners owners) {
        return new CostCalculator(measurements, owners).cost(scenario);
    }

    /**
     * A copy that also names the native methods that may explain why the JVMs' counts differ.
     *
     * @param called gives the methods that a class calls, by class name; empty if its class file is not found
     */
    public Cost explained(Function<String, Set<MethodKey>> called) {
        if (!(exactness() instanceof Exactness.Differing differing)) {
            return this;
        }
        List<Exactness.Suspect> more = new NativeNondeterminismSources(called)
                .of(differing.methods(), methods().keySet());
        return with(stability.with(differing.suspecting(more), stability.otherWindow()), diagnosis);
    }

    Cost withOtherWindow(Cost other) {
        return with(stability.with(exactness(), Optional.of(other)), diagnosis);
    }

    /** A copy that can be compared with the cost of any input. */
    public Cost withoutWorkload() {
        RunSet anyInput =
                runs.withMetadata(metadata -> metadata.observing(seen -> seen.withWorkload(Workload.UNKNOWN)));
        Optional<Cost> otherWindow = stability.otherWindow().map(Cost::withoutWorkload);
        return new Cost(scenario, figures, breakdown, stability.with(exactness(), otherWindow), anyInput, diagnosis);
    }

    /** A copy that is known to leave out the bytecode of these JDK methods. */
    public Cost withUncountedCalls(List<String> calls) {
        return diagnosed(known -> new CostDiagnosis(
                calls, known.lines(), known.sizes(), known.peak(), known.messages(), known.compilation()));
    }

    /** A copy with the cost by source line. */
    public Cost withLines(LineCosts byLine) {
        return diagnosed(known -> new CostDiagnosis(
                known.uncountedCalls(),
                byLine,
                known.sizes().withLines(byLine),
                known.peak(),
                known.messages(),
                known.compilation()));
    }

    /** A copy with the cost at several sizes. */
    public Cost withSizes(SizeCosts bySize) {
        return diagnosed(known -> new CostDiagnosis(
                known.uncountedCalls(), known.lines(), bySize, known.peak(), known.messages(), known.compilation()));
    }

    Cost withMessages(Optional<SteadyMessages> messages) {
        return diagnosed(known -> new CostDiagnosis(
                known.uncountedCalls(), known.lines(), known.sizes(), known.peak(), messages, known.compilation()));
    }

    Cost with(Compilation compilation) {
        return diagnosed(known -> new CostDiagnosis(
                known.uncountedCalls(),
                known.lines(),
                known.sizes(),
                known.peak(),
                known.messages(),
                Optional.of(compilation)));
    }

    /** What the optimising compiler has made of its messages, if that is known. */
    public Optional<CompiledCode> compiled() {
        return diagnosis.compilation().orElse(null) instanceof Compilation.Known(CompiledCode code)
                ? Optional.of(code)
                : Optional.empty();
    }

    /** A copy that retains this much more, over all messages. */
    public Cost retaining(Counts more) {
        List<String> labels = List.of(MetricType.RETAINED_OBJECTS.key(), MetricType.RETAINED_BYTES.key());
        List<Counts> byRepeat = Collections.nCopies(stability.repeats().size(), more);
        return new AddedMetrics(labels, more, byRepeat, Spread.none(more)).addedTo(this);
    }

    /** A copy with the peak memory, or with the reason why that is unknown. */
    public Cost withPeak(Peak peak) {
        Cost explained = diagnosed(known -> new CostDiagnosis(
                known.uncountedCalls(),
                known.lines(),
                known.sizes(),
                Optional.of(peak),
                known.messages(),
                known.compilation()));
        if (peak.problem().isPresent()) {
            return explained;
        }
        return AddedMetrics.constant(explained, Peak.METRIC, peak.over(figures.messages()));
    }

    /** A diagnosis holds for both windows. */
    private Cost diagnosed(UnaryOperator<CostDiagnosis> addition) {
        Optional<Cost> otherWindow = stability.otherWindow().map(other -> other.diagnosed(addition));
        return with(stability.with(exactness(), otherWindow), addition.apply(diagnosis));
    }

    private Cost with(Stability stable, CostDiagnosis found) {
        return new Cost(scenario, figures, breakdown, stable, runs, found);
    }

    /** The same steady cost with the cold and whole-run totals of another measurement, whose owners are unknown. */
    public Cost withStartOf(Figures other) {
        Figures mixed = new Figures(figures.messages(), figures.steady(), other.cold(), other.run(), figures.metrics());
        CostBreakdown steadyOnly = new CostBreakdown(methods(), breakdown.types(), breakdown.owners(), Map.of());
        Stability once = stability.changed(List.of(mixed), spread(), window -> window.withStartOf(other));
        return new Cost(scenario, mixed, steadyOnly, once, runs, diagnosis);
    }

    /** As in {@link CostBreakdown}. */
    public SortedMap<MethodKey, Counts> methods() {
        return breakdown.methods();
    }

    /** As in {@link Stability}. */
    public Exactness exactness() {
        return stability.exactness();
    }

    /** As in {@link Stability}. */
    public Spread spread() {
        return stability.spread();
    }

    /** As in {@link CostDiagnosis}. */
    public LineCosts lines() {
        return diagnosis.lines();
    }

    /** As in {@link CostDiagnosis}. */
    public Optional<SteadyMessages> messages() {
        return diagnosis.messages();
    }

    /** How the cost grows with the size of a message; empty for a scenario without sizes. */
    public Optional<Scaling> scaling() {
        return diagnosis.sizes().scaling();
    }

    /** The lowest values measured. */
    public Amount lowest(Measure measure) {
        return spread().lowest(measure, figures);
    }

    /** The highest values measured. */
    public Amount highest(Measure measure) {
        return spread().highest(measure, figures);
    }

    /** The part of a service that it belongs to; empty for any other program. */
    public Optional<ServiceRow> serviceRow() {
        return runs.metadata().serviceRow();
    }

    /** The JVMs that were discarded as outliers. */
    public List<Disturbance> disturbances() {
        return Disturbance.of(runs);
    }

    /**
     * The work that uncounted threads did for the same messages, by pool. It is the minimum over all JVMs, which
     * removes most timer-driven and one-time work.
     */
    public SortedMap<String, Counts> others() {
        return UncountedWork.onOtherThreads(runs);
    }

    /** The {@linkplain #others() other threads} that do more than housekeeping. */
    public SortedMap<String, Counts> busyOthers() {
        return UncountedWork.beyondHousekeeping(others(), figures);
    }

    /**
     * The work that the counted threads do after the last message has been handled, such as draining a queue. It is the
     * difference between two runs, over the messages of the steady cost, so the program's shutdown contributes little.
     */
    public Counts later() {
        return UncountedWork.afterLastDelivery(runs);
    }

    /** The metrics that were measured, the standard ones first. */
    public List<MetricId> metrics() {
        return figures.metrics();
    }

    /** Why built-in metrics are missing from {@link #metrics()}: sentences for the user, by label. */
    public SortedMap<String, String> uncountedMetrics() {
        SortedMap<String, String> reasons = new TreeMap<>(runs.uncountedMetrics());
        diagnosis.peak().flatMap(Peak::problem).ifPresent(problem -> reasons.put(Peak.METRIC.label(), problem));
        if (diagnosis.compilation().orElse(null) instanceof Compilation.Unknown(String reason)) {
            reasons.put(Compilation.BYTES.label(), reason);
        }
        return reasons;
    }

    /** The steady cost per message. */
    public Amount steady(MetricId metric) {
        return figures.steady(metric);
    }

    /** The whole first run. */
    public Counts cold() {
        return figures.cold();
    }

    /**
     * Whether at least two fresh JVMs were compared, all gave identical counts, and later messages cost the same as
     * earlier ones.
     */
    public boolean exact() {
        return repeatable() && exactness().comparison().jvms() > 1 && windows().isEmpty();
    }

    /** Whether everything that was compared is the same, even if that is only the parts of one JVM's run. */
    public boolean repeatable() {
        return exactness() instanceof Exactness.Identical
                && stability.linearity().map(Linearity::linear).orElse(true);
    }

    /** The costs of two windows of the run, if the JVMs agree with each other but the windows do not. */
    public Optional<Windows> windows() {
        return repeatable() ? Windows.ifDifferent(runs) : Optional.empty();
    }
}
