package dev.postage.report.verdict.overall;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.SuiteCoverage;
import dev.postage.report.verdict.Unchecked;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The tests of a module that passed in its build, but have no counts at one of two commits.
 *
 * @param names at least one
 * @param mayHaveRunChange whether they keep the comparison from passing
 * @param leftOutAtBoth present if none of them has counts at either commit: the changed methods that they may have
 *     run, which other tests then have to check
 * @param inputs what else only they may use; empty unless they lack counts at both commits for a reason other than a
 *     stack overflow
 */
public record MissingTests(
        List<String> names,
        boolean mayHaveRunChange,
        Optional<List<MethodKey>> leftOutAtBoth,
        Optional<Inputs> inputs) {
    /**
     * What the tests may use besides the main code.
     *
     * @param libraries the artifact IDs on their class path that no checked test ran
     * @param resources the changed main resources that the code of no checked test names
     */
    public record Inputs(List<String> libraries, List<String> resources) {
        private boolean haveChanged(Set<String> changedLibraries) {
            return !resources.isEmpty() || !Collections.disjoint(libraries, changedLibraries);
        }
    }

    /**
     * Describes the missing tests. They have run no changed code if all of that ran in the compared rows.
     *
     * @param suite has the tests {@linkplain #markUncounted marked}
     * @param changes the changes of all modules
     * @param lostJvm whether nothing is known about one of today's JVMs
     * @param old whether the tests have counts at neither commit
     */
    public static MissingTests of(
            List<String> names, JudgedSuite suite, List<CodeChange> changes, boolean lostJvm, boolean old) {
        Map<MethodKey, Counts> inRows = SuiteCost.methodCosts(suite.tests().stream()
                .map(JudgedTest::cost)
                .filter(row -> suite.coverage().unchecked().get(row.method()) != Unchecked.UNCOUNTED)
                .toList());
        Map<MethodKey, Long> executed = suite.cost().code().executed();
        List<MethodKey> ran = changes.stream()
                .map(CodeChange::key)
                .filter(method -> lostJvm
                        || executed.getOrDefault(method, 0L)
                                > inRows.getOrDefault(method, Counts.ZERO).instructions())
                .toList();
        return new MissingTests(
                names, !old && !ran.isEmpty(), old ? Optional.of(ran) : Optional.empty(), Optional.empty());
    }

    /** The same tests, of which it is unknown whether they use these inputs. */
    public MissingTests mayUse(Inputs unchecked) {
        return new MissingTests(names, mayHaveRunChange, leftOutAtBoth, Optional.of(unchecked));
    }

    /** Whether the missing tests could hide growth, given what else is known about the change. */
    boolean mayHideGrowth(Set<MethodKey> uncheckedMethods, Set<String> changedLibraries) {
        return leftOutAtBoth
                .map(ran -> !Collections.disjoint(ran, uncheckedMethods)
                        || inputs.filter(it -> it.haveChanged(changedLibraries)).isPresent())
                .orElse(mayHaveRunChange || !changedLibraries.isEmpty());
    }

    /** The same suite, in which the rows with these names are neither new nor absent. */
    public static JudgedSuite markUncounted(Predicate<String> missing, JudgedSuite suite) {
        SuiteCoverage coverage = suite.coverage();
        Map<MethodKey, Unchecked> unchecked = new HashMap<>(coverage.unchecked());
        unchecked.replaceAll((row, reason) ->
                reason == Unchecked.NEW && missing.test(TestCost.nameOf(row)) ? Unchecked.UNCOUNTED : reason);
        List<String> absent =
                coverage.absent().stream().filter(missing.negate()).toList();
        List<JudgedTest> rows = suite.tests().stream()
                .map(row -> unchecked.get(row.cost().method()) == Unchecked.UNCOUNTED
                        ? row.decidedBy(ExitPolicy.MISSING_TESTS.name())
                        : row)
                .toList();
        return suite.withTests(rows).with(coverage.withRows(unchecked, absent));
    }
}
