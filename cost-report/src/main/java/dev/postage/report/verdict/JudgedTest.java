package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A test or listener with its checked limits.
 *
 * @param cost what it costs
 * @param firstBefore the entry for its first runs in a comparable baseline
 * @param laterBefore the entry for its later runs in a comparable baseline
 * @param checks the limits of the command line that match it, then the default limits
 */
public record JudgedTest(
        TestCost cost,
        Optional<SavedSuite.Entry> firstBefore,
        Optional<SavedSuite.Entry> laterBefore,
        List<LimitCheck> checks,
        Diagnosis diagnosis) {
    /**
     * What the rules have found out about a row.
     *
     * @param edited whether it ran test code or read test data that has changed since the baseline, even if it did not
     *     grow
     * @param editedGrowth present if it has grown by enough to fail, but may do other work than at the base
     * @param mayHideGrowth whether its edit may hide growth in the main code, and its old version cannot run to decide
     * @param contributors the changes that visibly add to its growth, if it ran several
     * @param rule the name of the {@link Rule} that has decided about it; empty before that
     */
    public record Diagnosis(
            boolean edited,
            Optional<EditedGrowth> editedGrowth,
            boolean mayHideGrowth,
            List<CodeChange> contributors,
            Optional<String> rule) {
        private static final Diagnosis NONE =
                new Diagnosis(false, Optional.empty(), false, List.of(), Optional.empty());
    }

    /** A test that is not known to have been edited. */
    public JudgedTest(
            TestCost cost,
            Optional<SavedSuite.Entry> firstBefore,
            Optional<SavedSuite.Entry> laterBefore,
            List<LimitCheck> checks) {
        this(cost, firstBefore, laterBefore, checks, Diagnosis.NONE);
    }

    /** Looks the test up in the baseline, without checking anything yet. */
    public static JudgedTest unchecked(TestCost cost, Optional<SavedSuite> comparable) {
        return new JudgedTest(
                cost,
                comparable.flatMap(saved -> saved.find(cost, Phase.COLD)),
                comparable.flatMap(saved -> saved.find(cost, Phase.STEADY)),
                List.of());
    }

    public MethodKey method() {
        return cost.method();
    }

    /** Whether it is a test, and not a request, a job or a set-up method. */
    public boolean isTest() {
        return cost.row().kind() == RowKind.TEST;
    }

    public boolean edited() {
        return diagnosis.edited();
    }

    public Optional<EditedGrowth> editedGrowth() {
        return diagnosis.editedGrowth();
    }

    /** The part of its cost that the baseline has too, which is what limits on growth apply to. */
    public TestCost compared() {
        if (entryLacksHandedOver()) {
            return cost.withoutHandedOver();
        }
        // a second request, perhaps from a new test, must not end the check of the first
        boolean onlyFirst = (cost.row().isRequest() || cost.isSetUp())
                && firstBefore.isPresent()
                && laterBefore.isEmpty()
                && cost.first().runs() > 0;
        return onlyFirst ? cost.onlyFirstRuns() : cost;
    }

    /** Whether the baseline counted this listener without the work that it hands over. It is then judged like a test. */
    public boolean entryLacksHandedOver() {
        return cost.row().kind() != RowKind.TEST
                && firstBefore.filter(entry -> entry.request().isEmpty()).isPresent();
    }

    /** How often it ran in the baseline. */
    public long runsBefore() {
        return Stream.concat(firstBefore.stream(), laterBefore.stream())
                .mapToLong(entry -> entry.costs().figures().messages())
                .sum();
    }

    /** How often it ran. */
    public long runsNow() {
        return cost.allRuns().runs();
    }

    /** Whether it ran as often as in the baseline. */
    public boolean ranAsOften() {
        return runsNow() == runsBefore();
    }

    /** What the baseline knows about the runs that are compared, beyond their total. */
    public Optional<SavedSuite.Details> detailsBefore() {
        return entry(Phase.STEADY).flatMap(SavedSuite.Entry::details);
    }

    /** The baseline's entry for a limit on this phase. First runs are only ever compared with first runs. */
    public Optional<SavedSuite.Entry> entry(Phase phase) {
        if (compared().available(phase) != Phase.COLD) {
            return laterBefore;
        }
        return cost.first().runs() > 0 ? firstBefore : Optional.empty();
    }

    public Optional<Recorded> before(Phase phase) {
        return entry(phase).map(SavedSuite.Entry::costs);
    }

    /** Whether both this run and the baseline separate the test's own cost from one-time work. */
    public boolean comparesOwnCost() {
        return cost.details().isPresent() && detailsBefore().isPresent();
    }

    /** A fixed limit applies to each run on the test's own thread, and a limit on growth to their mean. */
    public JudgedTest checked(List<Limit> limits) {
        return with(limits.stream().map(this::check).toList());
    }

    /** The same test with the same limits, checked against other entries. */
    public JudgedTest against(Optional<SavedSuite.Entry> first, Optional<SavedSuite.Entry> later) {
        return new JudgedTest(cost, first, later, List.of())
                .checked(checks.stream().map(LimitCheck::limit).toList());
    }

    LimitCheck check(Limit limit) {
        Measure measure = limit.measure();
        RunCosts runs = cost.onOwnThread().runs(measure.phase());
        if (limit.bound() instanceof Bound.AtMost atMost && runs.runs() > 0) {
            Amount highest = cost.row().continued()
                    ? runs.mean(measure.id())
                    : new Amount(measure.id().of(runs.highest()), 1);
            return LimitCheck.decided(limit, highest, Optional.empty(), Allowance.of(atMost));
        }
        Optional<Amount> before = meanBefore(measure);
        return before.isPresent()
                ? limit.check(before.get(), mean(measure))
                : LimitCheck.unchecked(limit, mean(measure), before);
    }

    /** The mean of a run, without one-time work if it is compared with a baseline. */
    public Amount mean(Measure measure) {
        RunCosts runs = compared().runs(measure.phase());
        Counts oneTime = leavesOutOneTime(measure)
                ? cost.details().orElseThrow().oneTime(compared().available(measure.phase()))
                : Counts.ZERO;
        return new Amount(measure.id().of(runs.total()) - measure.id().of(oneTime), Math.max(1, runs.runs()));
    }

    /** The mean of a run in the baseline; empty if the baseline lacks the test or the metric. */
    public Optional<Amount> meanBefore(Measure measure) {
        MetricId metric = measure.id();
        Counts oneTime = leavesOutOneTime(measure)
                ? detailsBefore().map(SavedSuite.Details::oneTime).orElse(Counts.ZERO)
                : Counts.ZERO;
        return before(measure.phase())
                .map(Recorded::figures)
                .filter(figures -> figures.metrics().contains(metric))
                .map(figures -> new Amount(metric.of(figures.steady()) - metric.of(oneTime), figures.messages()));
    }

    /**
     * Whether a measure excludes one-time work. Limits on {@code cold.} numbers are about one-time work too. If an
     * entry does not know its own, its total is the most that the test can have cost.
     */
    boolean leavesOutOneTime(Measure measure) {
        return measure.phase() == Phase.STEADY
                && cost.details().isPresent()
                && entry(Phase.STEADY).isPresent();
    }

    /** The limits on growth that it breaks. */
    public List<LimitCheck> grown() {
        return checks.stream()
                .filter(check -> check.fails() && check.limit().needsBaseline())
                .toList();
    }

    /** Whether the test broke a limit, but could not be counted again to rule out noise. */
    public boolean isUnsettled() {
        return checks.stream().anyMatch(check -> check.isWaivedBy(Waiver.NOT_RECOUNTED));
    }

    /** The same test with its broken default limits waived. The user's own limits stay broken. */
    public JudgedTest waived(Waiver waiver) {
        return waived(waiver, "");
    }

    /** Waives the broken default limits, with a detail for the waiver's sentence. */
    public JudgedTest waived(Waiver waiver, String detail) {
        return with(checks.stream()
                .map(check -> check.breaksDefault() ? waiver.applyTo(check, detail) : check)
                .toList());
    }

    /** Waives only the broken default limits that meet a condition. */
    public JudgedTest waivedIf(Predicate<LimitCheck> condition, Waiver waiver) {
        return with(checks.stream()
                .map(check -> check.breaksDefault() && condition.test(check) ? waiver.applyTo(check) : check)
                .toList());
    }

    /** The same test, marked as edited. */
    public JudgedTest asEdited() {
        return with(new Diagnosis(
                true, editedGrowth(), diagnosis.mayHideGrowth(), diagnosis.contributors(), diagnosis.rule()));
    }

    /** The same test with this {@link Diagnosis#rule}. */
    public JudgedTest decidedBy(String name) {
        return with(new Diagnosis(
                edited(), editedGrowth(), diagnosis.mayHideGrowth(), diagnosis.contributors(), Optional.of(name)));
    }

    /** The same test with these contributors. */
    public JudgedTest grownBy(List<CodeChange> changes) {
        return with(new Diagnosis(edited(), editedGrowth(), diagnosis.mayHideGrowth(), changes, diagnosis.rule()));
    }

    /** The same test with this {@link #editedGrowth}. */
    public JudgedTest with(EditedGrowth growth) {
        return with(new Diagnosis(
                edited(), Optional.of(growth), diagnosis.mayHideGrowth(), diagnosis.contributors(), diagnosis.rule()));
    }

    /** The same test, marked as one that {@link Diagnosis#mayHideGrowth}. */
    public JudgedTest asDoubtful() {
        return with(new Diagnosis(edited(), editedGrowth(), true, diagnosis.contributors(), diagnosis.rule()));
    }

    private JudgedTest with(Diagnosis other) {
        return new JudgedTest(cost, firstBefore, laterBefore, checks, other);
    }

    public JudgedTest with(List<LimitCheck> others) {
        return new JudgedTest(cost, firstBefore, laterBefore, others, diagnosis);
    }

    /** The metrics whose growth is limited but which the test's entry in the baseline did not measure. */
    Stream<MetricId> missingInBaseline() {
        return checks.stream()
                .filter(check -> check.outcome() == LimitCheck.Outcome.UNCHECKED)
                .map(check -> check.limit().measure())
                .filter(measure -> before(measure.phase()).isPresent()
                        && meanBefore(measure).isEmpty())
                .map(Measure::id);
    }
}
