package dev.postage.report.verdict.account;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.SuiteAccount;
import dev.postage.report.verdict.Unchecked;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The tests of a module that passed in its build, but have no counts at one of two commits.
 *
 * @param names at least one
 * @param mayHaveRunChange whether they keep the comparison from passing
 */
public record MissingTests(List<String> names, boolean mayHaveRunChange) {

    /**
     * Tests have run no changed code if all of that ran in the compared rows.
     *
     * @param suite {@linkplain #accountFor accounts for} the tests
     * @param changes those of all modules
     * @param lostJvm whether nothing is known about one of today's JVMs
     */
    public static MissingTests of(List<String> names, JudgedSuite suite, List<CodeChange> changes, boolean lostJvm) {
        Map<MethodKey, Counts> inRows = SuiteCost.methodCosts(suite.tests().stream()
                .map(JudgedTest::cost)
                .filter(row -> suite.account().unchecked().get(row.method()) != Unchecked.UNCOUNTED)
                .toList());
        Map<MethodKey, Long> executed = suite.cost().code().executed();
        return new MissingTests(
                names,
                changes.stream()
                        .map(CodeChange::key)
                        .anyMatch(method -> lostJvm
                                || executed.getOrDefault(method, 0L)
                                        > inRows.getOrDefault(method, Counts.ZERO)
                                                .instructions()));
    }

    /** The same suite, in which the rows with these names are neither new nor absent. */
    public static JudgedSuite accountFor(Predicate<String> missing, JudgedSuite suite) {
        SuiteAccount account = suite.account();
        Map<MethodKey, Unchecked> unchecked = new HashMap<>(account.unchecked());
        unchecked.replaceAll((row, reason) ->
                reason == Unchecked.NEW && missing.test(TestCost.nameOf(row)) ? Unchecked.UNCOUNTED : reason);
        List<String> absent = account.absent().stream().filter(missing.negate()).toList();
        return suite.with(new SuiteAccount(
                unchecked,
                account.tolerated(),
                absent,
                account.changed(),
                account.outside(),
                account.inBackground(),
                account.needsMostWork()));
    }
}
