package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Steady metrics that belong to no method or window, and have no say in whether a cost is exact.
 *
 * @param steady their totals over all messages
 * @param byRepeat the same for each measurement
 */
record AddedMetrics(List<String> labels, Counts steady, List<Counts> byRepeat, Spread range) {
    /** A cost with one more metric, whose total is the same in every measurement. */
    static Cost constant(Cost cost, MetricId metric, Counts total) {
        List<Counts> byRepeat = Collections.nCopies(cost.stability().repeats().size(), total);
        return new AddedMetrics(List.of(metric.label()), total, byRepeat, Spread.none(Items.removedFrom(total)))
                .addedTo(cost);
    }

    Cost addedTo(Cost cost) {
        List<Figures> repeats = new ArrayList<>();
        for (Figures repeat : cost.stability().repeats()) {
            repeats.add(addedTo(repeat, byRepeat.get(repeats.size())));
        }
        Spread spread = cost.spread()
                .plus(range.lowest().retaining(labels), range.highest().retaining(labels));
        Stability stability = cost.stability().changed(repeats, spread, this::addedTo);
        Figures figures = addedTo(cost.figures(), steady);
        return new Cost(cost.scenario(), figures, cost.breakdown(), stability, cost.runs(), cost.diagnosis());
    }

    private Figures addedTo(Figures figures, Counts more) {
        Counts sum = figures.steady().plus(more.retaining(labels));
        return new Figures(figures.messages(), sum, figures.cold(), figures.run(), figures.metricsAnd(labels));
    }
}
