package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.measure.suite.SuiteGate;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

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
}
