package dev.postage.report.cost.methods;

import dev.postage.report.runs.Counts;
import java.util.function.ToLongFunction;

/** What a method costs on both sides of a change. The rules for hot, doubled and background methods all judge this. */
public record MethodDiff(MethodCost before, MethodCost after) {
    /** The comparison in one metric. */
    public MetricDiff in(ToLongFunction<Counts> metric) {
        return new MetricDiff(
                metric.applyAsLong(before.total()), before.calls(), metric.applyAsLong(after.total()), after.calls());
    }

    /** The comparison in the event with this label. */
    public MetricDiff in(String event) {
        return in(total -> total.extra(event));
    }

    public boolean ranOnBothSides() {
        return before.calls() > 0 && after.calls() > 0;
    }

    public boolean ranOnEitherSide() {
        return before.calls() + after.calls() > 0;
    }

    /** How much more it costs in total. */
    public Counts growth() {
        return after.total().minus(before.total());
    }

    /** How many times as often it is called; infinite if it was not called before. */
    public double callFactor() {
        return before.calls() == 0 ? Double.POSITIVE_INFINITY : (double) after.calls() / before.calls();
    }

    /** A copy with the {@linkplain MethodCost#byTurns turns} of a polling loop as its calls. */
    public MethodDiff byTurns() {
        return new MethodDiff(before.byTurns(before), after.byTurns(before));
    }
}
