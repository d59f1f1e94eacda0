package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.classes.MethodCode;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the rules know about a whole suite.
 *
 * @param strict whether small growth fails too
 * @param unedited the compared rows that do the same work as at the base
 * @param testCode the methods of the test classes
 */
record SuiteFacts(
        SuiteChanges changes,
        Base base,
        Rerun rerun,
        boolean strict,
        RequestMix requests,
        List<OwnGrowth> unedited,
        MethodTotals totals,
        ChangeCosts costs,
        Set<MethodKey> testCode) {
    static SuiteFacts of(SuiteChanges changes, JudgedSuite suite, Base base, Rerun rerun, boolean strict) {
        List<OwnGrowth> unedited = OwnGrowth.ofCompared(suite.tests()).stream()
                .filter(row -> !row.test().edited())
                .toList();
        MethodTotals totals = new MethodTotals(changes.baseline(), suite.cost(), unedited);
        return new SuiteFacts(
                changes,
                base,
                rerun,
                strict,
                new RequestMix(changes, suite.tests()),
                unedited,
                totals,
                new ChangeCosts(changes, suite.cost(), base, totals),
                suite.cost().code().methods().stream()
                        .filter(MethodCode::ofTests)
                        .map(MethodCode::key)
                        .collect(Collectors.toSet()));
    }

    Suspects suspects() {
        return new Suspects(changes);
    }
}
