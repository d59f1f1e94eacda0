package dev.postage.report.sample;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.CostBreakdown;
import dev.postage.report.cost.CostDiagnosis;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.Stability;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.RunException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Costs with given values in built-in metrics, over 1,000 messages. Those that are not given were measured as zero,
 * except for time, which {@link Estimated} has.
 */
public final class BuiltIns {
    private static final long MESSAGES = 1_000;

    private final TreeMap<String, Long> lowest = new TreeMap<>();
    private final TreeMap<String, Long> highest = new TreeMap<>();
    private final List<String> labels = Stream.of(MetricType.values())
            .filter(type -> type.isBuiltIn() && !type.isTime() && !type.isMeasured() && type != MetricType.BACKGROUND)
            .map(MetricType::key)
            .toList();

    /** Sets a metric, or the key of an item, per message. */
    public static BuiltIns of(String key, double perMessage) {
        return new BuiltIns().and(key, perMessage);
    }

    public BuiltIns and(String key, double perMessage) {
        return and(key, perMessage, perMessage);
    }

    /** Sets a range; the steady cost is its lower end. */
    public BuiltIns and(String key, double from, double to) {
        lowest.put(key, Math.round(from * MESSAGES));
        highest.put(key, Math.round(to * MESSAGES));
        return this;
    }

    /** The cost of the scenario {@code raw}, whose handler executes 1,000 instructions. */
    public Cost cost() throws RunException {
        return cost(1_000);
    }

    public Cost cost(long handlerInstructions) throws RunException {
        return cost(Samples.consumer(handlerInstructions, 1, 16));
    }

    public Cost cost(SampleProgram program) throws RunException {
        Cost plain = Samples.cost("raw", program);
        Counts standard = plain.figures().steady();
        Counts steady = standard.plus(new Counts(0, 0, 0, lowest));
        Figures figures =
                new Figures(MESSAGES, steady, plain.cold(), plain.figures().run(), MetricId.standardAnd(labels));
        Spread spread = new Spread(steady, standard.plus(new Counts(0, 0, 0, highest)), lowest.equals(highest) ? 1 : 2);
        return new Cost(
                plain.scenario(),
                figures,
                new CostBreakdown(
                        plain.methods(),
                        plain.breakdown().types(),
                        plain.breakdown().owners(),
                        plain.breakdown().coldOwners()),
                new Stability(
                        plain.exactness(), plain.stability().linearity(), List.of(figures), spread, Optional.empty()),
                plain.runs(),
                CostDiagnosis.NONE);
    }
}
