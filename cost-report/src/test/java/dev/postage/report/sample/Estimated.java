package dev.postage.report.sample;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.CostBreakdown;
import dev.postage.report.cost.CostDiagnosis;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.Stability;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.time.Prices;
import dev.postage.report.runs.time.Work;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Costs with an estimate of time, over 1,000 messages. Work is given by what it takes and not by its quantity, so that no test
 * depends on the prices. All of it is done by {@link #HANDLER}.
 */
public final class Estimated {
    public static final MethodKey HANDLER = new MethodKey("com.acme.Orders", "handle", "()V");
    private static final long MESSAGES = 1_000;
    private static final MetricId TIME = MetricId.time();

    private final Map<Work, Long> work = new EnumMap<>(Work.class);
    private final TreeMap<String, Long> others = new TreeMap<>();
    private long instructions = 1_000;
    private long objects = 1;
    private long rangeNs;
    private Expectation expectation = Expectation.EXACT;

    /** A message that copies bytes for this long. */
    public static Estimated copying(double nanoseconds) {
        return new Estimated().and(Work.COPIED_BYTE, nanoseconds);
    }

    /** Adds work that takes this long per message. Its price must not be zero. */
    public Estimated and(Work kind, double nanoseconds) {
        return quantity(kind, nanoseconds / Prices.shipped().of(kind));
    }

    public Estimated quantity(Work kind, double perMessage) {
        work.put(kind, Math.round(perMessage * MESSAGES));
        return this;
    }

    /** Sets another metric, or the key of an item, per message. */
    public Estimated with(String key, double perMessage) {
        others.put(key, Math.round(perMessage * MESSAGES));
        return this;
    }

    /** Sets all the instructions of a message; 1,000 by default. */
    public Estimated instructions(long perMessage) {
        instructions = perMessage;
        return this;
    }

    public Estimated objects(long perMessage) {
        objects = perMessage;
        return this;
    }

    /** Lets some JVM take this much longer per message. */
    public Estimated orLonger(long nanoseconds) {
        rangeNs = nanoseconds;
        expectation = Expectation.OPEN;
        return this;
    }

    /** The cost of the scenario {@code raw}. */
    public Cost cost() throws RunException {
        return cost("raw");
    }

    public Cost cost(String scenario) throws RunException {
        SampleProgram program = new SampleProgram()
                .method(
                        HANDLER.className(),
                        HANDLER.name(),
                        HANDLER.descriptor(),
                        Samples.counts(0, 0, 0),
                        Samples.counts(instructions, objects, 16 * objects));
        return addedTo(Samples.cost(Scenario.of(scenario, expectation), program));
    }

    /** Another cost with this work. */
    public Cost addedTo(Cost plain) {
        Counts steady = plain.figures().steady().plus(TimeEstimate.of(work)).plus(new Counts(0, 0, 0, others));
        List<String> labels = Stream.concat(
                        Stream.of(TIME.label()), others.keySet().stream().map(Items::metricOf))
                .toList();
        Figures figures = new Figures(
                plain.figures().messages(),
                steady,
                plain.cold(),
                plain.figures().run(),
                MetricId.standardAnd(labels));
        TreeMap<MethodKey, Counts> methods = new TreeMap<>(Map.of(HANDLER, Items.removedFrom(steady)));
        return new Cost(
                plain.scenario(),
                figures,
                new CostBreakdown(
                        methods,
                        plain.breakdown().types(),
                        Owners.standard().split(methods),
                        plain.breakdown().coldOwners()),
                new Stability(
                        plain.exactness(),
                        plain.stability().linearity(),
                        List.of(figures),
                        new Spread(steady, steady.plus(TIME.counts(rangeNs * MESSAGES)), rangeNs == 0 ? 1 : 2),
                        Optional.empty()),
                plain.runs(),
                CostDiagnosis.NONE);
    }

    /** This cost, judged by the default limits of an earlier one and by these. */
    public Judged after(Estimated earlier, String... limits) throws RunException, LimitException {
        return against(BaselineFile.of("main", List.of(earlier.cost())), limits);
    }

    public Judged against(BaselineFile baseline, String... limits) throws RunException, LimitException {
        List<ScopedLimit> scoped = new ArrayList<>();
        for (String limit : limits) {
            scoped.add(ScopedLimit.parse("*:" + limit));
        }
        return new Judge(Optional.of(baseline), scoped).judge(cost(), List.of());
    }
}
