package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges one run of a module's tests against the base.
 *
 * @param limits as the user wrote them; those that match no test are left out
 * @param strict whether small growth fails too
 */
record ModuleJudge(SuiteCost suite, ModuleBase base, BaseCommit commit, List<String> limits, boolean strict) {
    JudgedSuite judge(Rerun rerun) throws IOException, LimitException {
        List<String> applicable = new ArrayList<>();
        for (String limit : limits) {
            ScopedLimit scoped = ScopedLimit.parse(limit);
            boolean matches = !suite.tests().stream().allMatch(test -> scoped.fitsNone(test.names()));
            if (matches && (base.baseline().isPresent() || !scoped.limit().needsBaseline())) {
                applicable.add(limit);
            }
        }
        return SuiteGate.judge(suite, base.baseline(), commit, rerun, applicable, strict);
    }

    /**
     * What a test inlines from the main code is part of its scaffolding. So a test with a copy of a changed function is
     * judged with its scaffolding first. If that passes, it is judged as usual, where the scaffolding hides nothing.
     */
    ModuleJudge withGrowthOfInlinedCode() throws IOException, LimitException {
        if (suite.tests().stream().noneMatch(commit.inlined()::areInTestCodeOf)) {
            return this;
        }
        JudgedSuite whole = withScaffoldingIn(_ -> true).judge(new Rerun.NotTried());
        Set<MethodKey> grown = whole.tests().stream()
                .filter(row -> !row.grown().isEmpty()
                        || row.editedGrowth().isPresent()
                        || whole.coverage().unchecked().get(row.cost().method()) == Unchecked.WAIVED)
                .map(row -> row.cost().method())
                .collect(Collectors.toSet());
        return withScaffoldingIn(grown::contains);
    }

    private ModuleJudge withScaffoldingIn(Predicate<MethodKey> chosen) {
        List<TestCost> rows = suite.tests().stream()
                .map(row -> chosen.test(row.method()) && commit.inlined().areInTestCodeOf(row)
                        ? row.withScaffoldingInTotals()
                        : row)
                .toList();
        return new ModuleJudge(suite.withTests(rows), base, commit, limits, strict);
    }
}
