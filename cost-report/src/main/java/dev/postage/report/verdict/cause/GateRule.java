package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Rerun;
import dev.postage.report.verdict.WideLimits;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which growth fails a suite, and which only gets a notice.
 *
 * @param strict whether all growth that changed code explains fails
 */
public record GateRule(SavedSuite baseline, boolean strict, Rerun rerun) {

    /** The verdict on a suite that was checked against its strict limits. */
    public JudgedSuite apply(JudgedSuite checked) {
        JudgedSuite strictly = CauseFinder.explain(checked.map(rerun::clear), baseline);
        if (strict) {
            return strictly;
        }
        JudgedSuite widely = CauseFinder.explain(
                checked.map(test ->
                        rerun.clear(WideLimits.check(test, checked.cost().metrics()))),
                baseline);
        List<JudgedTest> tests = IntStream.range(0, checked.tests().size())
                .mapToObj(row ->
                        combined(widely.tests().get(row), strictly.tests().get(row)))
                .toList();
        return widely.explained(tests, widely.causes(), notices(strictly.causes(), tests));
    }

    private static JudgedTest combined(JudgedTest wide, JudgedTest strict) {
        return wide.grown().isEmpty() ? WideLimits.withSmallGrowth(wide, strict.waived(Waiver.SMALL.reason())) : wide;
    }

    /** The causes that would fail a strict gate, without the rows that fail anyway. */
    private static List<GrowthCause> notices(List<GrowthCause> causes, List<JudgedTest> tests) {
        Set<MethodKey> failed = tests.stream()
                .filter(test -> !test.grown().isEmpty())
                .map(test -> test.cost().method())
                .collect(Collectors.toSet());
        return causes.stream()
                .map(cause -> new GrowthCause(
                        cause.change(),
                        cause.tests().stream()
                                .filter(test -> !failed.contains(test.cost().method()))
                                .toList(),
                        cause.alternatives()))
                .filter(cause -> !cause.tests().isEmpty())
                .toList();
    }
}
