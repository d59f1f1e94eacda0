package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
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
 * them and they have not grown. Any other needs the costs of its methods, so its commit must be counted again.
 *
 * @param unaffected the names of those whose totals are enough
 */
public record LongTests(boolean recountsBase, boolean recountsWorkingTree, List<String> unaffected) {

    /** The agent's option for a first run. Metering so many calls takes about two seconds. */
    public static final String OPTION = "unmetered=250000000";

    /** Far below any default limit, which applies to the main code's share of a total. */
    private static final double TOLERATED_GROWTH = 0.01;

    private static final int MAX_NAMED = 3;

    /** @param totalsSuffice false if this comparison needs the costs of unchanged methods too */
    public static LongTests of(SavedSuites before, CountedSuites now, boolean totalsSuffice) {
        boolean base = false;
        boolean workingTree = false;
        List<String> unaffected = new ArrayList<>();
        Set<String> modules = new HashSet<>(before.baselines().keySet());
        modules.addAll(now.suites().keySet());
        for (String module : modules) {
            Optional<SavedSuite> saved = Optional.ofNullable(before.baselines().get(module));
            Set<String> atBase = new HashSet<>(saved.isPresent() ? before.methodCosts().unmetered(module) : Set.of());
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
        return reach.of(test).isEmpty()
                && !reach.ranUnknownCode(test, saved.code())
                && costsNoMore(whole, saved, Phase.COLD)
                && (whole.later().isEmpty() || costsNoMore(whole, saved, Phase.STEADY));
    }

    /** A change can act without running in the test, through a resource or through what another test has left behind. */
    private static boolean costsNoMore(TestCost whole, SavedSuite saved, Phase phase) {
        Optional<Counts> before = saved.find(whole, phase).map(SavedSuite.Entry::own);
        return before.isPresent()
                && MetricId.standard().stream()
                        .allMatch(metric ->
                                metric.of(whole.own(phase)) <= metric.of(before.get()) * (1 + TOLERATED_GROWTH));
    }

    /** Explains why the figures of these tests differ from those of other commands; empty if there are none. */
    public Optional<String> note() {
        if (unaffected.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = unaffected.stream().map(ShortNames::withoutPackage).toList();
        return Optional.of("Some long tests ran no changed code, so they were compared by their totals, which include"
                + " the test's own code: " + PlainText.abridged(names, "; ", MAX_NAMED, "test") + ".");
    }
}
