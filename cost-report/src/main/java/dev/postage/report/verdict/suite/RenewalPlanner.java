package dev.postage.report.verdict.suite;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Renewal;
import dev.postage.report.baseline.Renewal.Action;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.change.ChangeReach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which entries of a baseline a new save changes: those that fail, and those that changed code has moved. */
public final class RenewalPlanner {
    private final SavedSuite baseline;
    private final SuiteCost suite;
    private final boolean strict;
    private final List<CodeChange> changes;
    private final ChangeReach reach;
    private final Set<MethodKey> failed;
    private final Set<MethodKey> noticed;
    private final boolean hasNewRows;
    private final boolean hasOtherResources;

    /** The instructions that all rows together have lost and gained. A row that did not run has lost all of them. */
    private double lost;

    private double gained;

    private RenewalPlanner(SavedSuite baseline, SuiteCost suite, JudgedSuite judged) {
        this.baseline = baseline;
        this.suite = suite;
        this.strict = baseline.strict();
        this.changes = CodeDiff.between(
                baseline.isMostlyIn(suite) ? baseline.code().withoutProvisional() : baseline.code(), suite.code());
        this.reach = new ChangeReach(changes, suite.code(), suite.methodCosts(), false);
        this.failed = names(judged.tests().stream()
                .filter(test -> test.grown().stream()
                        .anyMatch(check -> !strict || !check.hasDefaultLimit() || changes.isEmpty())));
        this.noticed = names(Stream.concat(judged.notices().stream(), judged.causes().stream())
                .flatMap(notice -> notice.tests().stream()));
        this.hasOtherResources = !baseline.changedResources(suite).isEmpty();
        this.hasNewRows = judged.tests().stream().anyMatch(test -> test.runsBefore() == 0);
    }

    private static Set<MethodKey> names(Stream<JudgedTest> tests) {
        return tests.map(JudgedTest::method).collect(Collectors.toSet());
    }

    /** Plans the renewal, given the verdict on the suite against this baseline. */
    public static Renewal plan(SavedSuite baseline, SuiteCost suite, JudgedSuite judged) {
        return new RenewalPlanner(baseline, suite, judged).plan();
    }

    private Renewal plan() {
        addUpMoves();
        Map<MethodKey, Action> actions =
                suite.tests().stream().collect(Collectors.toMap(TestCost::method, this::action));
        Map<CodeChange, Long> drifting = suite.tests().stream()
                .filter(test -> actions.get(test.method()) == Action.DRIFT)
                .flatMap(test -> reach.of(test).keySet().stream())
                .collect(Collectors.groupingBy(change -> change, Collectors.counting()));
        Optional<String> cause = changes.stream()
                .max(Comparator.comparing(change -> drifting.getOrDefault(change, 0L)))
                .map(change -> TestCost.nameOf(SourceNames.stable(change.key()))
                        + SavedCode.overload(change.key(), suite.code().methods()));
        return new Renewal(strict, actions, cause, Optional.empty());
    }

    private void addUpMoves() {
        baseline.absentFrom(suite)
                .forEach(name -> lost += (double)
                        baseline.file().scenarios().get(name).figures().steady().instructions());
        for (TestCost test : suite.tests()) {
            for (Phase phase : List.of(Phase.COLD, Phase.STEADY)) {
                double growth = test.available(phase) == phase ? growth(test, phase) : 0;
                lost += Math.max(0, -growth);
                gained += Math.max(0, growth);
            }
        }
    }

    private double growth(TestCost test, Phase phase) {
        return (double) (test.own(phase).instructions()
                - baseline.find(test, phase)
                        .map(entry -> entry.own().instructions())
                        .orElse(0L));
    }

    private Action action(TestCost test) {
        Optional<SavedSuite.Entry> entry =
                baseline.findAsWritten(test, test.available(Phase.STEADY)).filter(found -> describes(found, test));
        if (entry.isEmpty() || failed.contains(test.method())) {
            return Action.REWRITE;
        }
        SavedSuite.Entry written = entry.get();
        if ((isAffected(test) || hasOtherResources) && hasOtherOperations(test)) {
            return Action.REWRITE;
        }
        if (isAffected(test)) {
            return ofAffected(written, test);
        }
        // without this, a setting that saves queries could be reverted unnoticed
        boolean movedByResource = hasOtherResources
                && !moved(written, test, SuiteLimits.failing(test, suite.metrics()))
                        .isEmpty();
        return movedByResource || isOutdated(test) ? Action.REWRITE : Action.KEEP;
    }

    /**
     * Whether a row's number of operations has changed. A single query counts in any run, so one that has gone must not
     * be able to come back unnoticed.
     */
    private boolean hasOtherOperations(TestCost test) {
        Counts growth = entriesOf(test).map(SavedSuite.Entry::own).reduce(test.ownInAllRuns(), Counts::minus);
        return test.row().kind() != RowKind.JOB
                && suite.metrics().stream()
                        .anyMatch(metric -> SuiteLimits.isOperation(metric) && metric.of(growth) != 0);
    }

    private Stream<SavedSuite.Entry> entriesOf(TestCost test) {
        return Stream.of(Phase.COLD, Phase.STEADY).flatMap(phase -> baseline.findAsWritten(test, phase).stream());
    }

    /** Whether the entry was measured in the same way, and for the same runs. */
    private boolean describes(SavedSuite.Entry entry, TestCost test) {
        if (entry.details().isEmpty()
                || test.details().isEmpty()
                || baseline.rows().duplicates().contains(entry.name())) {
            return false;
        }
        SavedSuite.Details details = entry.details().get();
        RowKind kind = test.row().kind();
        return entry.costs().fingerprint().equals(suite.fingerprint())
                && entry.costs().figures().metrics().equals(suite.metrics())
                && baseline.kind(entry.name()) == kind
                && details.ownThread()
                        == (kind == RowKind.TEST && test.ownThread().isEmpty())
                && details.scaffolding().isPresent() == test.whole().isPresent()
                && details.input().arguments() == test.details().get().arguments()
                && hasSameRuns(test);
    }

    /** How often a job runs, or a test polls an endpoint, depends on the clock. */
    private boolean hasSameRuns(TestCost test) {
        long before = entriesOf(test).mapToLong(SavedSuite.Entry::runs).sum();
        boolean sameClients =
                suite.hasTests() && !hasNewRows && changes.stream().noneMatch(CodeChange::ofTests);
        return before == test.allRuns().runs()
                || test.row().kind() == RowKind.JOB
                || test.isSetUp()
                || (test.row().isRequest() && sameClients);
    }

    /**
     * Whether a test that ran no changed code has moved too far for timing or the order of tests to explain it, as after a merge or with
     * other test data. If it kept its entry, the next harmless edit would fail.
     */
    private boolean isOutdated(TestCost test) {
        Phase phase = test.available(Phase.STEADY);
        double growth = growth(test, phase);
        double factor = NoiseThresholds.INHERITED_WORK_FACTOR;
        return !test.dependsOnTiming()
                && (growth > factor * lost || (!reach.indirect().isEmpty() && -growth > factor * gained))
                && !moved(
                                baseline.find(test, phase).orElseThrow(),
                                test,
                                SuiteLimits.failing(List.of(Metric.INSTRUCTIONS)))
                        .isEmpty();
    }

    private boolean isAffected(TestCost test) {
        return noticed.contains(test.method())
                || !reach.of(test).isEmpty()
                || test.details().orElseThrow().uses().isEmpty();
    }

    private Action ofAffected(SavedSuite.Entry written, TestCost test) {
        if (!moved(written, test, SuiteLimits.failing(test, suite.metrics())).isEmpty()) {
            return Action.REWRITE;
        }
        SavedSuite.Entry current =
                baseline.find(test, test.available(Phase.STEADY)).orElseThrow();
        List<MetricId> moved = moved(current, test, written.costs().defaultLimits());
        if (moved.isEmpty()) {
            return !changes.isEmpty() && grewSlightly(current, test) ? Action.DRIFT : Action.KEEP;
        }
        boolean edited = reach.of(test).keySet().stream().anyMatch(CodeChange::ofTests);
        return edited || changes.isEmpty() || !MetricId.standard().containsAll(moved) ? Action.REWRITE : Action.DRIFT;
    }

    /** Users may check with tighter limits than the default ones. */
    private boolean grewSlightly(SavedSuite.Entry entry, TestCost test) {
        Counts now = test.own(test.available(Phase.STEADY));
        double factor = strict ? 1 : 1 + NoiseThresholds.JITTER_PERCENT / 100.0;
        return entry.runs() == test.runs(Phase.STEADY).runs()
                && MetricId.standard().stream()
                        .anyMatch(metric -> (double) metric.of(now) > factor * (double) metric.of(entry.own()));
    }

    /** The metrics in which a test has risen beyond one of these limits, or has fallen so far that going back would break it. */
    private static List<MetricId> moved(SavedSuite.Entry entry, TestCost test, List<DefaultLimit> limits) {
        Counts before = entry.own();
        Counts now = test.own(test.available(Phase.STEADY));
        List<MetricId> moved = new ArrayList<>();
        for (Limit limit : Limit.of(limits)) {
            Amount one = new Amount(limit.metric().of(before), entry.runs());
            Amount other = new Amount(
                    limit.metric().of(now), Math.max(1, test.runs(Phase.STEADY).runs()));
            if (!limit.permits(one, other) || !limit.permits(other, one)) {
                moved.add(limit.metric());
            }
        }
        return moved;
    }
}
