package dev.postage.report.cost.suite;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cost of one row of a suite: a test with all that it calls or hands over, or a kind of request. Its first run in each JVM is its cold
 * cost, and all later runs are its steady cost.
 *
 * @param details empty if the agent of an earlier release counted any of its runs
 * @param ownThread the same test without the work of other threads; empty for a request, and if this cost leaves that work out too
 * @param whole the same row with its scaffolding, such as mocks; empty if this cost includes that
 */
public record TestCost(
        RowName name,
        RowRuns runs,
        Optional<TestDetails> details,
        RowDetails row,
        Optional<TestCost> ownThread,
        Optional<TestCost> whole) {

    /** A request, or a test on its own thread. */
    public TestCost(RowName name, RowRuns runs, Optional<TestDetails> details, RowDetails row) {
        this(name, runs, details, row, Optional.empty(), Optional.empty());
    }

    public MethodKey method() {
        return name.method();
    }

    public RunCosts first() {
        return runs.first();
    }

    public Optional<RunCosts> later() {
        return runs.later();
    }

    /** A test without the work of other threads, or a whole request. Both include their scaffolding. */
    public TestCost onOwnThread() {
        return ownThread.orElse(withScaffolding());
    }

    /** All that ran in the row. */
    public TestCost withScaffolding() {
        return whole.orElse(this);
    }

    public boolean isSetUp() {
        return row.kind() == RowKind.SET_UP;
    }

    /** Whether it is a set-up that declares tests, such as a {@code @TestFactory} or Kotest's {@code When}. */
    public boolean isContainer() {
        return isSetUp() && method().name().endsWith(ProductionCounts.CONTAINER);
    }

    /** Whether this row is a container whose name is a prefix of the test's name. */
    public boolean contains(TestCost test) {
        return isContainer()
                && test.row.kind() == RowKind.TEST
                && test.method().className().equals(method().className())
                && test.method().name().startsWith(method().name().replace(ProductionCounts.CONTAINER, " -- "));
    }

    /** Whether this row is a set-up that runs around the given test, which may be in a nested class. */
    public boolean prepares(TestCost test) {
        // a spec's <body> and <init> prepare its whole class
        if (isContainer() && !method().name().startsWith("<")) {
            return contains(test);
        }
        String testClass = test.method().className();
        return isSetUp()
                && test.row.kind() == RowKind.TEST
                && (testClass.equals(method().className()) || testClass.startsWith(method().className() + "$"));
    }

    /** Whether it is a test that has ended with an unexpected exception. */
    public boolean isFailing() {
        return row.kind() == RowKind.TEST
                && runs.thrown() > 0
                && details.filter(TestDetails::expectsException).isEmpty();
    }

    /** Whether it is a test that has handed over work which this cost leaves out. */
    public boolean lacksHandedOver() {
        return row.kind() == RowKind.TEST && row.handsOver() && ownThread.isEmpty();
    }

    /** Whether it is the row of a handler, whose work another row includes. */
    public boolean isHandler() {
        return method().className().isEmpty() && HandlerRow.is(method().name());
    }

    /** The names that limits and baselines may use: {@code package.Class.method} by source name, then by JVM name. */
    public List<String> names() {
        return List.of(nameOf(method()), nameOf(new MethodKey(method().className(), name.jvmName(), "")));
    }

    /** The name of a row, such as {@code shop.TillTest.adds} or {@code POST /orders}. */
    public static String nameOf(MethodKey row) {
        return row.className().isEmpty() ? row.name() : row.className() + "." + row.name();
    }

    /** The name of a row, or of its factory if it is a dynamic test. */
    public static String withoutDynamicName(String row) {
        return row.replaceFirst("(?s) -- .*", "");
    }

    /** The lowest value of each metric in any run, whichever came first. The mean stands in for it if it is unknown. */
    public Counts cheapest() {
        RunCosts all = allRuns();
        return row.continued() ? all.total().map(total -> total / all.runs()) : all.lowest();
    }

    /** What its methods cost with their callees; empty for a handler, whose work is in its shared row too. */
    public List<InclusiveCost> inclusive() {
        return isHandler() ? List.of() : details.map(TestDetails::inclusive).orElse(List.of());
    }

    /** The first and the later runs together. */
    public RunCosts allRuns() {
        return later().map(first()::plus).orElse(first());
    }

    /** The same listener with totals that leave out the work of other threads. */
    public TestCost withoutHandedOver() {
        HandedOverCost others = row.handedOver();
        RowRuns own = runs.with(first().without(others.first()), later -> later.without(others.later()));
        return new TestCost(name, own, details, row);
    }

    /** The same costs under the names of another row. */
    public TestCost namedLike(TestCost other) {
        return new TestCost(other.name, runs, details, row, ownThread, whole);
    }

    /** The same row with its scaffolding in the totals, but not in the costs of its methods. */
    public TestCost withScaffoldingInTotals() {
        return with(withScaffolding().runs, details, Optional.empty());
    }

    /** The same row with other costs, and with another version that includes its scaffolding. */
    public TestCost with(RowRuns otherRuns, Optional<TestDetails> otherDetails, Optional<TestCost> otherWhole) {
        return new TestCost(name, otherRuns, otherDetails, row, ownThread, otherWhole);
    }

    /** The same row without its later runs. */
    public TestCost onlyFirstRuns() {
        return new TestCost(name, new RowRuns(runs.thrown(), first(), Optional.empty()), details, row);
    }

    /** The same row with one later run, which has the maximum of each metric. */
    public TestCost onlyCostliestLaterRun() {
        RowRuns costliest =
                runs.with(first(), later -> new RunCosts(1, later.highest(), later.highest(), later.highest()));
        return new TestCost(name, costliest, details, row);
    }

    /** The phase that stands in for the requested one: a test without later runs has only a cold cost. */
    public Phase available(Phase requested) {
        return later().isPresent() ? requested : Phase.COLD;
    }

    /** The totals of the first runs ({@link Phase#COLD}) or the later ones, without one-time work. */
    public Counts own(Phase phase) {
        return runs(phase)
                .total()
                .minus(details.map(known -> known.oneTime(phase)).orElse(Counts.ZERO));
    }

    /** The row's own cost in all runs together. */
    public Counts ownInAllRuns() {
        return later().isEmpty() ? own(Phase.COLD) : own(Phase.COLD).plus(own(Phase.STEADY));
    }

    /**
     * The part of {@link #own} that is in the project's code and its libraries, in the standard metrics. The agent adds
     * it up over all runs, so the first and the later ones are taken to have the same share.
     */
    public Counts outsideJdk(Phase phase) {
        Counts used = details.stream()
                .flatMap(known -> known.uses().stream())
                .filter(use -> !use.scaffolding())
                .map(TestDetails.Use::cost)
                .reduce(Counts.ZERO, Counts::plus);
        Counts all = ownInAllRuns();
        return MetricId.standard().stream()
                .map(metric -> metric.counts(
                        Math.round((double) metric.of(own(phase)) * metric.of(used) / Math.max(1, metric.of(all)))))
                .reduce(Counts.ZERO, Counts::plus);
    }

    /** The runs of the phase that is {@linkplain #available available}. */
    public RunCosts runs(Phase phase) {
        return phase == Phase.COLD ? first() : later().orElse(first());
    }

    /**
     * Adds the runs of the same test in another JVM.
     *
     * @throws ArithmeticException if a sum exceeds 64 bits
     */
    public TestCost plus(TestCost other) {
        if (ownThread.isPresent() != other.ownThread.isPresent()) {
            return onOwnThread().plus(other.onOwnThread());
        }
        if (whole.isPresent() != other.whole.isPresent()) {
            return withScaffolding().plus(other.withScaffolding());
        }
        return new TestCost(
                name,
                runs.plus(other.runs),
                details.flatMap(these -> other.details.map(these::plus)),
                row.plus(other.row),
                ownThread.map(own -> own.plus(other.onOwnThread())),
                whole.map(all -> all.plus(other.withScaffolding())));
    }

    /** Whether it is a request, or a test that uses other threads, waits or sockets. */
    public boolean dependsOnTiming() {
        return row.isRequest()
                || row.handsOver()
                || Stream.of(MetricType.WAITS, MetricType.SOCKET_WRITES)
                        .anyMatch(metric ->
                                withScaffolding().own(available(Phase.STEADY)).extra(metric.key()) > 0);
    }

    /**
     * What each of these methods cost in all its runs, with callees. One that did not run, or was not totalled, is
     * missing.
     */
    public Map<MethodKey, MethodCost> costsOf(Predicate<MethodKey> methods) {
        return MethodCost.byMethod(inclusive().stream(), methods);
    }
}
