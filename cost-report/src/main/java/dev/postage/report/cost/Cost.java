package dev.postage.report.cost;

import dev.postage.report.cost.size.Scaling;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What one scenario costs. If it was measured several times, the numbers are those of the median measurement by steady
 * cost.
 *
 * @param scenario the scenario that was measured
 * @param figures steady, cold and whole-run numbers
 * @param methods the steady difference by method, excluding callees; methods that cost nothing are omitted
 * @param types the steady difference by allocated type; types with no difference are omitted
 * @param owners the steady difference by owner, in the order of the rules, including owners that cost nothing
 * @param coldOwners the whole first run by owner, in the same order
 * @param exactness the result of comparing the JVMs
 * @param linearity whether later messages cost the same as earlier ones; empty if that was not checked
 * @param runs the runs these numbers come from
 * @param repeats the numbers of every measurement in the order they were made, at least one
 * @param spread the range of the steady cost over the JVMs; even an exact cost may have one in built-in metrics
 * @param otherWindow the cost of the same runs over a different range of messages, if it differs: the middle half of
 *     the largest run instead of its second half, or the reverse
 * @param uncountedCalls JDK methods that the counted code calls, but whose bytecode the JVM never runs
 * @param lines the steady cost by source line, if that was measured
 * @param sizes the steady cost at each size, if the scenario has sizes; all other numbers are then those of the largest
 */
public record Cost(
        Scenario scenario,
        Figures figures,
        SortedMap<MethodKey, Counts> methods,
        SortedMap<String, Allocation> types,
        Map<String, Counts> owners,
        Map<String, Counts> coldOwners,
        Exactness exactness,
        Optional<Linearity> linearity,
        RunSet runs,
        List<Figures> repeats,
        Spread spread,
        Optional<Cost> otherWindow,
        List<String> uncountedCalls,
        LineCosts lines,
        SizeCosts sizes) {

    public Cost {
        repeats = List.copyOf(repeats);
        uncountedCalls = List.copyOf(uncountedCalls);
    }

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
        if (!(exactness instanceof Exactness.Differing differing)) {
            return this;
        }
        List<Exactness.Suspect> more =
                new NativeNondeterminismSources(called).of(differing.methods(), methods.keySet());
        return with(differing.suspecting(more), otherWindow, uncountedCalls, lines, sizes);
    }

    Cost withOtherWindow(Cost other) {
        return with(exactness, Optional.of(other), uncountedCalls, lines, sizes);
    }

    /** A copy that is known to leave out the bytecode of these JDK methods. */
    public Cost withUncountedCalls(List<String> calls) {
        return with(exactness, otherWindow.map(other -> other.withUncountedCalls(calls)), calls, lines, sizes);
    }

    /** A copy with the cost by source line. */
    public Cost withLines(LineCosts byLine) {
        return with(
                exactness,
                otherWindow.map(other -> other.withLines(byLine)),
                uncountedCalls,
                byLine,
                sizes.withLines(byLine));
    }

    /** A copy with the cost at several sizes. */
    public Cost withSizes(SizeCosts bySize) {
        return with(exactness, otherWindow.map(other -> other.withSizes(bySize)), uncountedCalls, lines, bySize);
    }

    /** How the cost grows with the size of a message; empty for a scenario without sizes. */
    public Optional<Scaling> scaling() {
        return sizes.scaling();
    }

    /** The same steady cost with the cold and whole-run totals of another measurement, whose owners are unknown. */
    public Cost withStartOf(Figures other) {
        Figures mixed = new Figures(figures.messages(), figures.steady(), other.cold(), other.run(), figures.metrics());
        return new Cost(
                scenario,
                mixed,
                methods,
                types,
                owners,
                Map.of(),
                exactness,
                linearity,
                runs,
                List.of(mixed),
                spread,
                otherWindow.map(window -> window.withStartOf(other)),
                uncountedCalls,
                lines,
                sizes);
    }

    private Cost with(Exactness exact, Optional<Cost> window, List<String> calls, LineCosts byLine, SizeCosts bySize) {
        return new Cost(
                scenario,
                figures,
                methods,
                types,
                owners,
                coldOwners,
                exact,
                linearity,
                runs,
                repeats,
                spread,
                window,
                calls,
                byLine,
                bySize);
    }

    /** The lowest values measured. */
    public Amount lowest(Measure measure) {
        return spread.lowest(measure, figures);
    }

    /** The highest values measured. */
    public Amount highest(Measure measure) {
        return spread.highest(measure, figures);
    }

    /** The part of a service that it belongs to; empty for any other program. */
    public Optional<ServiceRow> serviceRow() {
        return ServiceRow.of(runs.fingerprint());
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

    /** Those of the {@link #others()} that do more than housekeeping. */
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
        return runs.uncountedMetrics();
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
        return repeatable() && exactness.comparison().jvms() > 1 && windows().isEmpty();
    }

    /** Whether everything that was compared is the same, even if that is only the parts of one JVM's run. */
    public boolean repeatable() {
        return exactness instanceof Exactness.Identical
                && linearity.map(Linearity::linear).orElse(true);
    }

    /** The costs of two windows of the run, if the JVMs agree with each other but the windows do not. */
    public Optional<Windows> windows() {
        return repeatable() ? Windows.ifDifferent(runs) : Optional.empty();
    }
}
