package dev.postage.report.compare.suites;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.change.ChangeReach;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The {@linkplain TestCost#isUnmetered unmetered} tests of two commits. Their totals are enough if no change reaches
 * them and they have not moved. Any other needs the costs of its methods, so its commit must be counted again.
 *
 * <p>The totals include the scaffolding, so they may move by at most 1 % of what the main code's methods cost without
 * their callees.
 *
 * @param unaffected the names of those whose totals are enough
 */
public record LongTests(boolean recountsBase, boolean recountsWorkingTree, List<String> unaffected) {

    /** The agent's option for a first run. Metering this many calls takes about two seconds. */
    public static final String OPTION = "unmetered=250000000";

    /** Far below any default limit. */
    private static final double TOLERATED_CHANGE = 0.01;

    private static final int MAX_NAMED = 3;

    /**
     * Looks at the first run of each commit.
     *
     * @param totalsSuffice false if this comparison needs the costs of unchanged methods too
     */
    public static LongTests of(SavedSuites before, CountedSuites now, boolean totalsSuffice) {
        boolean base = false;
        boolean workingTree = false;
        List<String> unaffected = new ArrayList<>();
        Set<String> modules = new HashSet<>(before.baselines().keySet());
        modules.addAll(now.suites().keySet());
        for (String module : modules) {
            Optional<SavedSuite> saved = Optional.ofNullable(before.baselines().get(module));
            Set<String> atBase =
                    new HashSet<>(saved.isPresent() ? before.methodCosts().unmetered(module) : Set.of());
            SuiteCost suite = now.suites().get(module);
            for (TestCost test : suite == null ? List.<TestCost>of() : longAmong(suite, atBase)) {
                if (totalsSuffice && saved.isPresent() && isUnaffected(test, saved.get(), suite)) {
                    atBase.remove(BaseCommit.nameOf(test));
                    unaffected.add(TestCost.nameOf(test.method()));
                } else {
                    workingTree |= test.isUnmetered();
                }
            }
            base |= !atBase.isEmpty();
        }
        return new LongTests(base, workingTree, unaffected.stream().sorted().toList());
    }

    private static List<TestCost> longAmong(SuiteCost suite, Set<String> atBase) {
        return suite.tests().stream()
                .filter(test -> test.isUnmetered() || atBase.contains(BaseCommit.nameOf(test)))
                .toList();
    }

    private static boolean isUnaffected(TestCost test, SavedSuite saved, SuiteCost suite) {
        ChangeReach reach = new ChangeReach(
                CodeDiff.between(saved.code(), suite.code(), /* newMethodsDeclare= */ false),
                suite.code(),
                SuiteCost.methodCosts(suite.tests()),
                /* anySetUp= */ true);
        TestCost whole = test.withScaffolding();
        if (!reach.of(test).isEmpty()
                || reach.ranUnknownCode(test, saved.code())
                || saved.testData().hasOtherData(test, suite)
                || reads(whole)) {
            return false;
        }
        // a change can act without running in the test, through a resource or through what set-up has left behind
        List<String> measured = suite.metrics().stream().map(MetricId::label).toList();
        Counts change = Counts.ZERO;
        for (Phase phase : whole.later().isEmpty() ? List.of(Phase.COLD) : List.of(Phase.COLD, Phase.STEADY)) {
            Optional<SavedSuite.Entry> before = saved.find(whole, phase);
            if (before.isEmpty()) {
                return false;
            }
            // a fall counts too, because cheaper scaffolding could hide growth in the main code
            change = change.plus(whole.own(phase)
                    .retaining(measured)
                    .minus(before.get().own())
                    .map(Math::abs));
        }
        Counts tolerated = ofMainCode(test, reach).map(total -> (long) (total * TOLERATED_CHANGE));
        return !change.minus(tolerated).any(excess -> excess > 0);
    }

    /**
     * Whether a test makes SQL statements, HTTP calls or calls of mocks. The check for N+1 loops needs the call paths
     * of reads, which only a meter finds. A mock may answer a read.
     */
    private static boolean reads(TestCost whole) {
        Counts total = whole.allRuns().total();
        return total.extra(MetricType.SQL_STATEMENTS.key()) > 0
                || total.extra(MetricType.HTTP_CALLS.key()) > 0
                || whole.inclusive().stream()
                        .anyMatch(cost -> cost.events().getOrDefault(InclusiveCost.MOCK_CALLS, 0L) > 0);
    }

    /** The least that a test can cost without its scaffolding, which may be nearly all of its total. */
    private static Counts ofMainCode(TestCost test, ChangeReach reach) {
        return test.details().orElseThrow().uses().stream()
                .filter(use -> !use.code().name().equals(MethodCode.LIBRARY) && !reach.isTestCode(use.code()))
                .map(TestDetails.Use::cost)
                .reduce(Counts.ZERO, Counts::plus);
    }

    /** Explains why the figures of these tests differ from those of other commands; empty if there are none. */
    public Optional<String> note() {
        if (unaffected.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = unaffected.stream().map(ShortNames::withoutPackage).toList();
        return Optional.of("Some long tests ran no changed code, so their first runs only counted totals, which include"
                + " the test's own code: " + PlainText.abridged(names, "; ", MAX_NAMED, "test") + ".");
    }
}
