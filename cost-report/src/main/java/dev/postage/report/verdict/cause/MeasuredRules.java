package dev.postage.report.verdict.cause;

import static dev.postage.report.verdict.cause.Decision.waiveIf;

import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.EditedGrowth;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.Waiver;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the growth of a row counts, from what the changed code costs in that row. Between two commits, no
 * other test's counts take part. Not thread-safe.
 */
public final class MeasuredRules implements CauseFinder {
    /** The rules in the order in which they are tried. The manual's table is generated from them. */
    enum Rule {
        OTHER_WORK("A test that failed at the base is not checked. If a test was edited or has other data, "
                + "[its version at the base decides](#edited-tests). If that cannot run, its growth gets a notice, "
                + "but an edited test fails if it ran changed code and is a hundred times as expensive."),
        OTHER_REQUESTS("An endpoint, listener or job that got other requests is not checked, unless even its cheapest "
                + "request is over the limit. `compare` also checks more SQL or HTTP calls in changed code, by running "
                + "the tests that both commits have."),
        TIMING("Growth is waived if it is in proportion to longer waits in unchanged code. So is the growth of "
                + "requests that a few new connections, or another order, can explain. So is growth on a "
                + "polling thread that a test has started, unless a changed method costs more per call or turn."),
        HIDDEN_CODE("If Postage cannot see the row's code, or a test's arguments have changed, all growth fails."),
        MOVED_WORK("Only with a saved baseline: growth is waived if the row has taken over another one's work, such as "
                + "filling a cache. This does not apply if the suite's total for a method that the row ran has risen "
                + "by at least half of the row's growth."),
        EVERYDAY_EDITS("Without `--strict`, growth gets only a notice if it comes from a changed method's log lines "
                + "outside loops, or from the method handles behind a record's methods. So does a set-up method "
                + "that keeps its limits together with its tests."),
        CHANGED_CODE("Growth fails if the changed methods that the row ran, with their callees, grew by at least "
                + "half as much in that row. The same goes for a changed library."),
        ELSEWHERE("Other growth fails if a change can have reached the row, and it repeats when both commits are "
                + "counted again. It never gets a notice.");

        final String description;

        Rule(String description) {
            this.description = description;
        }
    }

    /** A row with what was measured in it. */
    record Case(OwnGrowth row, GrowthSize size, List<ChangeCost> costs, Optional<Attribution> cause) {}

    private final SuiteChanges changes;
    private final Base base;
    private final Rerun rerun;
    private final boolean strict;
    private final RequestMix requests;
    private final List<OwnGrowth> unedited;
    private final MethodTotals totals;
    private final ChangeCosts costs;
    private final GrowthElsewhere elsewhere;

    /**
     * Prepares to judge a suite, whichever limits it was checked against.
     *
     * @param strict whether small growth fails too
     */
    public MeasuredRules(SuiteChanges changes, JudgedSuite suite, Base base, Rerun rerun, boolean strict) {
        this.changes = changes;
        this.base = base;
        this.rerun = rerun;
        this.strict = strict;
        this.requests = new RequestMix(changes, suite.tests());
        this.unedited = OwnGrowth.ofCompared(suite.tests()).stream()
                .filter(row -> !row.test().edited())
                .toList();
        this.totals = new MethodTotals(changes.baseline(), suite.cost(), unedited);
        this.costs = new ChangeCosts(changes, suite.cost(), base, totals);
        this.elsewhere = new GrowthElsewhere(changes, costs, suite.cost(), rerun, strict);
    }

    @Override
    public JudgedSuite explain(JudgedSuite checked, GrowthSize size) {
        Map<MethodKey, JudgedTest> judged = new HashMap<>();
        CauseList causes = new CauseList(changes.changedResources());
        OwnGrowth.ofCompared(checked.tests()).stream()
                .filter(row -> !row.grown().isEmpty())
                .sorted(Comparator.comparing(OwnGrowth::isRequest))
                .forEach(row -> judged.put(row.method(), judge(measure(row, size, causes), causes)));
        return checked.explained(
                checked.tests().stream()
                        .map(test -> judged.getOrDefault(test.cost().method(), test))
                        .toList(),
                causes.list(),
                List.of());
    }

    /**
     * The growth of an edited test, or of a request that one may send; empty if only changes in the tests can explain
     * it.
     */
    public Optional<EditedGrowth> editedGrowth(OwnGrowth row) {
        boolean otherWork = !row.isRequest() || requests.hasEditedClients(row);
        if (row.grown().isEmpty()
                || !otherWork
                || changes.isRepaired(row)
                || row.test().cost().isFailing()) {
            return Optional.empty();
        }
        LimitCheck worst = Severity.ranked(row.grown()).get(0);
        List<ChangeCost> inRow = withoutChecks(row);
        return GrowthShares.attribute(row, inRow, Optional.empty())
                .map(Attribution::cause)
                .or(() -> changes.suspectsOf(row, true).stream().findFirst())
                .map(cause -> new EditedGrowth(
                        worst,
                        cause,
                        inRow.stream()
                                .filter(cost -> cost.change().equals(cause) && !cost.isLibrary())
                                .findFirst()
                                .map(cost -> perCall(cost.before(), cost.now().total()))
                                .orElse(List.of())));
    }

    private static List<Long> perCall(Counts... totals) {
        return Stream.of(totals)
                .filter(total -> total.extra(MethodCost.ENTRIES) > 0)
                .map(total -> total.instructions() / total.extra(MethodCost.ENTRIES))
                .toList();
    }

    /** Waives the row's default limits, or else adds it to its cause. */
    private JudgedTest judge(Case measured, CauseList causes) {
        Decision decision = Stream.of(Rule.values())
                .flatMap(rule -> apply(rule, measured).stream())
                .findFirst()
                .orElseThrow();
        JudgedTest row = measured.row().test();
        if (decision.waiver().isPresent()) {
            return row.waived(decision.waiver().get(), base instanceof BaseCommit commit ? commit.name() : "");
        }
        JudgedTest grown =
                decision.cause().map(cause -> row.grownBy(cause.contributors())).orElse(row);
        decision.cause().ifPresent(cause -> causes.add(grown, cause, measured.costs()));
        return grown;
    }

    /** The methods of a request inside a test are measured in that test, so the request shares its cause. */
    private Case measure(OwnGrowth row, GrowthSize size, CauseList ofTests) {
        List<ChangeCost> inRow = withoutChecks(row);
        Optional<CodeChange> unmeasured = changes.unmeasuredIn(row);
        Optional<Attribution> cause = GrowthShares.attribute(row, inRow, unmeasured)
                .or(() -> GrowthShares.attribute(
                                row, inRow.stream().map(ChangeCost::atMost).toList(), unmeasured)
                        .map(Attribution::asPossible));
        if (cause.isEmpty() && row.isRequest() && row.test().cost().inclusive().isEmpty()) {
            cause = ofTests.measuredAmong(changes.ranBy(row));
        }
        return new Case(row, size, inRow, cause);
    }

    /** The measured changes, without those that only add a check, as long as any other change is linked to the row. */
    private List<ChangeCost> withoutChecks(OwnGrowth row) {
        List<ChangeCost> all = costs.in(row);
        List<CodeChange> checks = costs.checksAmong(all);
        return checks.containsAll(changes.suspectsOf(row, false))
                ? all
                : all.stream().filter(cost -> !checks.contains(cost.change())).toList();
    }

    private Optional<Decision> apply(Rule rule, Case measured) {
        OwnGrowth row = measured.row();
        return switch (rule) {
            case OTHER_WORK ->
                waiveIf(changes.isRepaired(row), Waiver.REPAIRED)
                        .or(() -> waiveIf(changes.hasOtherData(row), Waiver.OTHER_DATA))
                        .or(() -> waiveIf(mayCleanUpOtherTests(measured), Waiver.OTHER_DATA))
                        .or(() -> waiveIf(changes.isEdited(row) && !outgrewItsEdit(row), Waiver.OTHER_TEST))
                        .or(() -> waiveIf(
                                base instanceof BaseCommit commit
                                        && commit.unfinishedThen().test(row.method()),
                                Waiver.UNFINISHED));
            case OTHER_REQUESTS -> waiveIf(hasOtherRequests(measured), Waiver.OTHER_REQUESTS);
            case TIMING ->
                ofPollingThreads(measured)
                        .or(() -> waiveIf(onlyPolledLonger(measured), Waiver.POLLING))
                        .or(() -> waiveIf(isNoiseOfRequests(row), Waiver.UNCONFIRMED));
            case HIDDEN_CODE -> changes.hasKnownCode(row) ? Optional.empty() : Decision.fail(Optional.empty());
            case MOVED_WORK -> waiveIf(base instanceof Base.Saved && isMovedWork(measured), Waiver.MOVED);
            case EVERYDAY_EDITS -> waiveIf(isEveryday(measured), Waiver.SMALL);
            case CHANGED_CODE -> measured.cause().flatMap(cause -> Decision.fail(Optional.of(cause)));
            case ELSEWHERE ->
                base instanceof BaseCommit ? elsewhere.betweenCommits(measured) : elsewhere.sinceSaving(measured);
        };
    }

    /** An edited test may well do several times as much on purpose, but hardly a hundred times. */
    private boolean outgrewItsEdit(OwnGrowth row) {
        return row.largestGrowth() >= NoiseThresholds.HUGE_GROWTH_FACTOR
                && changes.reaching(row).stream().anyMatch(change -> !change.ofTests());
    }

    private boolean isEveryday(Case measured) {
        OwnGrowth row = measured.row();
        if (strict
                || measured.size() == GrowthSize.SMALL
                || row.test().cost().whole().isEmpty()) {
            return false;
        }
        return EverydayGrowth.isIncidental(row, costs.in(row))
                || (row.test().cost().isSetUp() && EverydayGrowth.isSmallBesideTests(row, unedited));
    }

    private boolean hasOtherRequests(Case measured) {
        OwnGrowth row = measured.row();
        if (!row.isRequest() || requests.isSame(row) || row.grown().stream().anyMatch(row::cheapestGrew)) {
            return false;
        }
        boolean settledByRecount = base instanceof BaseCommit
                && !rerun.missed(row.test())
                && row.breaksLimitOnOperations()
                && measured.cause().isPresent();
        return !settledByRecount;
    }

    /** Set-up also removes what earlier tests have left, and a saved baseline cannot run the same tests again. */
    private boolean mayCleanUpOtherTests(Case measured) {
        OwnGrowth row = measured.row();
        return row.test().cost().isSetUp()
                && base instanceof Base.Saved
                && measured.cause().isEmpty()
                && (requests.isAnyTestEdited() || !RequestMix.hasSameCount(row));
    }

    /** The effect of a library or a resource cannot be measured per call. */
    private Optional<Decision> ofPollingThreads(Case measured) {
        OwnGrowth row = measured.row();
        boolean applies = changes.suspectsOf(row, false).stream()
                .noneMatch(change -> change.kind().isFile());
        return applies
                ? PollingThreads.excuse(row, measured.size(), costs.in(row)).flatMap(waiver -> waiveIf(true, waiver))
                : Optional.empty();
    }

    private boolean onlyPolledLonger(Case measured) {
        OwnGrowth row = measured.row();
        return !row.isRequest()
                && row.polledLonger()
                && changes.reaching(row).stream()
                        .noneMatch(change -> changes.reach().maySleep(change, row))
                && measured.costs().stream()
                        .noneMatch(cost -> cost.change().callsMore()
                                && (cost.entriesBefore() == 0 || cost.costsMorePerCall(Metric.INSTRUCTIONS)));
    }

    /** Whichever request comes first fills the caches, so the growth must show in all requests together. */
    private static boolean isNoiseOfRequests(OwnGrowth row) {
        Counts growth = row.test().cost().ownInAllRuns().minus(row.totalBefore());
        return row.isRequest()
                && row.grown().stream().noneMatch(check -> {
                    MetricId metric = check.limit().measure().id();
                    return row.cheapestGrew(check)
                            || (metric.of(growth) >= row.totalGrowth(check) / 2
                                    && (SuiteLimits.isOperation(metric) || !row.mayBeTiming(metric)));
                });
    }

    private boolean isMovedWork(Case measured) {
        boolean callsMore =
                measured.cause().filter(it -> it.cause().callsMore()).isPresent();
        return !changes.suspectsOf(measured.row(), true).isEmpty()
                && measured.row().grown().stream()
                        .allMatch(check -> totals.isMovedWork(measured.row(), check, callsMore));
    }
}
