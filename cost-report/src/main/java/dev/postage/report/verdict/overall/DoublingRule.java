package dev.postage.report.verdict.overall;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.cause.Shares;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the changed methods that cost twice as much as before or take a new lock, however little their tests or
 * messages grew. Not thread-safe.
 *
 * <p>Doubling is often intended, as when a method gains validation, so it is only a notice unless the gate is strict or
 * the {@link BackgroundRule} applies.
 */
public final class DoublingRule {
    /** What a call must add. One more check doubles a getter, but a loop with a call in it passes this floor. */
    public static final long MIN_INSTRUCTIONS = 50;

    public static final long MIN_OBJECTS = 4;

    private static final int FACTOR = 2;

    /** A method whose price moves by less is merely called more often. */
    private static final double SAME_PRICE = 0.1;

    /**
     * From this many on, the number of shared locks varies: one FreeMarker template took 22 in 714 operations, and then
     * 26 in 746.
     */
    private static final int MANY_SHARED_LOCKS = 20;

    private static final int LOCK_NOISE_PERCENT = 25;

    public static final Rule<Growth> RULE = new Rule<>(
            "doubled method",
            "A changed method gets a notice, and fails with `--strict`, if it costs " + FACTOR
                    + " times as much, by at least " + MIN_INSTRUCTIONS + " instructions, " + MIN_OBJECTS
                    + " objects, one query or one row for each call.",
            it -> !it.rule().tookOverWork(it.method(), it.metric())
                    && !it.rule().isDueToCallee(it.method(), it.metric())
                    && !it.rule().isUpstream(it.method(), it.metric()));

    public static final Rule<MethodDiff> MANY_LOCKS = new Rule<>(
            "many locks",
            "If a call already took " + MANY_SHARED_LOCKS + " shared locks, up to " + LOCK_NOISE_PERCENT
                    + " % more are not a new lock, unless its lock operations grow by more than that, or by one for each.",
            DoublingRule::takesFewMoreOfMany);

    /** Which call finds a lock shared depends on the order of tests, so there must be more lock operations too. */
    public static final Rule<MethodDiff> NEW_LOCK = new Rule<>(
            "new lock",
            "A changed method gets a notice, and fails with `--strict`, if at least every other call takes one more"
                    + " shared lock.",
            it -> it.ranOnBothSides()
                    && Shares.accountsFor(it.in(InclusiveCost.SHARED_LOCKS).addedPerCall(), 1)
                    && Shares.accountsFor(it.in(InclusiveCost.LOCKS).addedPerCall(), 1)
                    && !MANY_LOCKS.appliesTo(it));

    /** A method whose cost has doubled in a metric, which another changed method may explain. */
    public record Growth(DoublingRule rule, MethodKey method, MetricId metric) {}

    private static final MetricId SQL = MetricId.parse("sql.statements").orElseThrow();

    private static final MetricId ROWS = MetricId.parse("sql.rows").orElseThrow();

    public static final MetricId SHARED_LOCKS =
            MetricId.parse(InclusiveCost.SHARED_LOCKS).orElseThrow();

    private final MethodWorkload work;

    /** The compared methods and their callers, by {@linkplain MethodCost#calledAs what the calls are known by}. */
    private final Map<String, List<MethodKey>> callees;

    private final Map<String, List<MethodKey>> callers = new HashMap<>();
    private final Map<Map.Entry<String, MetricId>, Callers> sums = new HashMap<>();

    /**
     * The sums over some callers of a method.
     *
     * @param spent the instructions in their calls of it
     * @param growth their growth in one metric
     */
    private record Callers(long spent, long growth) {}

    public DoublingRule(MethodWorkload work) {
        this.work = work;
        this.callees = work.comparedBefore().keySet().stream().collect(Collectors.groupingBy(MethodCost::calledAs));
        for (MethodKey caller : work.comparedBefore().keySet()) {
            work.after(caller)
                    .callees()
                    .forEach(name -> callers.computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(caller));
        }
    }

    public MethodWorkload work() {
        return work;
    }

    /** The metric in which a method has doubled; empty if it has not, or if another changed method explains that. */
    public Optional<MetricId> doubled(MethodKey method) {
        return metricOf(method).filter(metric -> RULE.appliesTo(new Growth(this, method, metric)));
    }

    /** Whether a method has doubled only by taking over work from the changed methods that call it. */
    public boolean isMoved(MethodKey method) {
        return metricOf(method).filter(metric -> tookOverWork(method, metric)).isPresent();
    }

    private Optional<MetricId> metricOf(MethodKey method) {
        MethodDiff diff = work.diff(method);
        if (doubles(diff.in(SQL::of), 1)) {
            return Optional.of(SQL);
        }
        // a first query is a statement, and work on other threads reads whatever has arrived
        if (!work.isBackground() && ROWS.of(diff.before().total()) > 0 && doubles(diff.in(ROWS::of), 1)) {
            return Optional.of(ROWS);
        }
        if (doubles(diff.in(Counts::instructions), MIN_INSTRUCTIONS)) {
            return Optional.of(Metric.INSTRUCTIONS);
        }
        // objects that save instructions are a trade, such as an index
        if (doubles(diff.in(Counts::blocks), MIN_OBJECTS) && diff.growth().instructions() > 0) {
            return Optional.of(Metric.BLOCKS);
        }
        return NEW_LOCK.appliesTo(diff) ? Optional.of(SHARED_LOCKS) : Optional.empty();
    }

    /** The total decides, unless the method is merely called more often. On other threads, a call must double too. */
    private boolean doubles(MetricDiff cost, long floor) {
        boolean otherPrice = work.isBackground()
                ? !cost.reversed().exceeds(1.0 / FACTOR)
                : cost.exceeds(1 + SAME_PRICE) || cost.reversed().exceeds(1 / (1 - SAME_PRICE));
        return cost.callsBefore() > 0
                && cost.after() >= FACTOR * cost.before()
                && cost.added() >= floor * cost.callsBefore()
                && otherPrice;
    }

    private static boolean takesFewMoreOfMany(MethodDiff diff) {
        MetricDiff shared = diff.in(InclusiveCost.SHARED_LOCKS);
        MetricDiff all = diff.in(InclusiveCost.LOCKS);
        return shared.meanBefore() >= MANY_SHARED_LOCKS
                && isWithinNoise(shared)
                && isWithinNoise(all)
                && Math.round(all.addedPerCall() - shared.addedPerCall()) != 0;
    }

    private static boolean isWithinNoise(MetricDiff locks) {
        return 100 * locks.addedPerCall() <= LOCK_NOISE_PERCENT * locks.meanBefore();
    }

    /** Whether changed methods make nearly all of its calls, and show less than half of its growth. */
    private boolean tookOverWork(MethodKey method, MetricId metric) {
        String name = MethodCost.calledAs(method);
        Callers all = sums.computeIfAbsent(
                Map.entry(name, metric), _ -> sum(callers.getOrDefault(name, List.of()), method, metric));
        Callers itself = sum(List.of(method), method, metric);
        return isMostOf(all.spent() - itself.spent(), work.after(method).total().instructions())
                && !Shares.accountsFor((double) (all.growth() - itself.growth()), (double) growth(method, metric));
    }

    private Callers sum(List<MethodKey> candidates, MethodKey callee, MetricId metric) {
        List<MethodKey> calling = candidates.stream()
                .filter(caller -> work.after(caller).spentIn(callee) > 0)
                .toList();
        return new Callers(
                calling.stream()
                        .mapToLong(caller -> work.after(caller).spentIn(callee))
                        .sum(),
                calling.stream().mapToLong(caller -> growth(caller, metric)).sum());
    }

    /** Whether a changed method that it calls has doubled too, and accounts for nearly all of its growth. */
    private boolean isDueToCallee(MethodKey method, MetricId metric) {
        long added = work.growth(method).instructions();
        return work.after(method)
                .callees()
                .map(callees::get)
                .filter(namesakes -> namesakes != null
                        && work.after(method).spentIn(namesakes.getFirst()) > Math.max(0, added * 4 / 5))
                .flatMap(List::stream)
                .anyMatch(callee -> work.after(callee).spentIn(method) == 0
                        && metricOf(callee).isPresent()
                        && !tookOverWork(callee, metric)
                        && isMostOf(growth(callee, metric), growth(method, metric)));
    }

    /** An operator of a stream or a flow runs all those after it, through its library, and so has their growth. */
    private boolean isUpstream(MethodKey method, MetricId metric) {
        long cost = work.after(method).total().instructions();
        return SourceNames.isAnonymous(method.className())
                && work.comparedBefore().keySet().stream()
                        .filter(other -> work.after(other).total().instructions() < cost)
                        .anyMatch(other -> isMostOf(growth(other, metric), growth(method, metric))
                                && isMostOf(growth(method, metric), growth(other, metric))
                                && metricOf(other).isPresent());
    }

    private long growth(MethodKey method, MetricId metric) {
        return metric.of(work.growth(method));
    }

    private static boolean isMostOf(long part, long whole) {
        return part >= whole * 4 / 5;
    }
}
