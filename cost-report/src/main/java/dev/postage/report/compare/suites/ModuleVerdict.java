package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.change.SuiteChanges;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The verdict on one run of a module's tests, before anything is counted again. */
record ModuleVerdict(String module, ModuleJudge judge, JudgedSuite verdict) {
    static ModuleVerdict of(String module, ModuleJudge judge) throws IOException, LimitException {
        ModuleJudge withCopies = judge.withGrowthOfInlinedCode();
        return new ModuleVerdict(module, withCopies, withCopies.judge(new Rerun.NotTried()));
    }

    /** The module's name at the base. */
    String origin() {
        return judge.base().module();
    }

    SuiteChanges changes() {
        return new SuiteChanges(
                judge.base().baseline().orElseThrow(),
                verdict,
                judge.commit().sameSource(),
                judge.commit().inlined(),
                judge.commit().editedResources());
    }

    /** The tests that are new, edited or gone, as {@code package.Class.method} and by their names on both sides. */
    Set<String> unsharedTests(SavedSuites before) {
        Map<String, String> different = verdict.tests().stream()
                .filter(row -> row.cost().row().kind() == RowKind.TEST && (row.runsBefore() == 0 || row.edited()))
                .collect(Collectors.toMap(
                        row -> BaseCommit.nameOf(row.cost()),
                        row -> TestCost.nameOf(row.cost().method())));
        return Stream.of(
                        different.values().stream(),
                        namesAtBase(different.keySet(), before),
                        verdict.coverage().absent().stream())
                .flatMap(some -> some)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What the base calls some tests, given {@linkplain BaseCommit#nameOf today's rows}. */
    Stream<String> namesAtBase(Set<String> rows, SavedSuites before) {
        return Stream.ofNullable(before.baselines().get(module))
                .flatMap(saved -> saved.testNames().entrySet().stream())
                .filter(test -> rows.contains(judge.base().newName().apply(test.getKey())))
                .map(Map.Entry::getValue);
    }
}
