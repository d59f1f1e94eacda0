package dev.postage.report.compare.suites;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The rows of a module that are about to fail.
 *
 * @param second the rows that have been settled, with their second counts
 */
record RowQuestion(ModuleVerdict first, List<JudgedTest> rows, boolean ofOldTests, Map<MethodKey, JudgedTest> second)
        implements Recount.Question<RowQuestion> {
    static RowQuestion about(ModuleVerdict first, Predicate<MethodKey> rows, boolean ofOldTests) {
        List<JudgedTest> suspects = first.verdict().suspects().stream()
                .filter(row -> rows.test(row.cost().method()))
                .toList();
        return new RowQuestion(first, suspects, ofOldTests, Map.of());
    }

    /** No run can settle a test that fails. */
    @Override
    public List<JudgedTest> open() {
        return rows.stream()
                .filter(row ->
                        !second.containsKey(row.cost().method()) && !row.cost().isFailing())
                .toList();
    }

    @Override
    public boolean isOpenInBackground() {
        return false;
    }

    @Override
    public RowQuestion after(Recount.Answer answer) {
        Rerun.OfBothCommits rerun = answer.rows();
        Map<MethodKey, JudgedTest> settled = new HashMap<>(second);
        open().stream()
                .filter(answer.whole() ? rerun::covers : rerun::confirms)
                .map(row -> row.cost().method())
                .forEach(row -> settled.put(row, rerun.rows().get(row)));
        return new RowQuestion(first, rows, ofOldTests, settled);
    }

    JudgedSuite verdict() throws IOException, LimitException {
        Rerun rerun = new Rerun.OfBothCommits(second);
        return rows.stream().allMatch(rerun::confirms)
                ? first.verdict()
                : first.judge().judge(rerun);
    }
}
