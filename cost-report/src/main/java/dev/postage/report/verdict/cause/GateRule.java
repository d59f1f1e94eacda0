package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.CodeDiff;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Rerun;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.WideLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which growth fails a suite, and which only gets a notice.
 *
 * @param strict whether all growth that changed code explains fails
 */
public record GateRule(SavedSuite baseline, boolean strict, Rerun rerun) {

    /** The verdict on a suite that was checked against its strict limits. */
    public JudgedSuite apply(JudgedSuite checked) {
        JudgedSuite judged = SuiteOnPlatform.of(checked, baseline)
                .map(moved -> moved.judge(this::judge))
                .orElseGet(() -> judge(checked));
        SuiteCost suite = checked.cost();
        ChangeReach reach =
                new ChangeReach(CodeDiff.between(baseline.code(), suite.code()), suite.code(), suite.methodCosts());
        List<JudgedTest> rows = judged.tests().stream()
                .map(row -> row.comparesOwnCost()
                                && reach.of(row.cost()).keySet().stream().anyMatch(CodeChange::ofTests)
                        ? row.asEdited()
                        : row)
                .toList();
        return judged.explained(rows, judged.causes(), judged.notices());
    }

    private JudgedSuite judge(JudgedSuite checked) {
        JudgedSuite small = CauseFinder.explain(checked.map(rerun::clear), baseline, CauseFinder.Growth.SMALL);
        if (strict && baseline.released()) {
            return small;
        }
        JudgedSuite large = CauseFinder.explain(
                checked.map(test ->
                        rerun.clear(WideLimits.check(test, checked.cost().metrics()))),
                baseline,
                CauseFinder.Growth.LARGE);
        List<JudgedTest> tests = IntStream.range(0, checked.tests().size())
                .mapToObj(row -> combined(large.tests().get(row), small.tests().get(row)))
                .toList();
        List<GrowthCause> further = without(
                small.causes(),
                strict
                        ? large.causes().stream().flatMap(cause -> cause.tests().stream())
                        : large.tests().stream().filter(test -> !test.grown().isEmpty()));
        return strict
                ? large.explained(tests, merged(large.causes(), further), List.of())
                : large.explained(tests, large.causes(), further);
    }

    private JudgedTest combined(JudgedTest large, JudgedTest small) {
        if (large.grown().isEmpty()) {
            return strict ? small : WideLimits.withSmallGrowth(large, small.waived(Waiver.SMALL.reason()));
        }
        return strict && !small.grown().isEmpty() ? small : large;
    }

    private static List<GrowthCause> without(List<GrowthCause> causes, Stream<JudgedTest> tests) {
        Set<MethodKey> listed = tests.map(test -> test.cost().method()).collect(Collectors.toSet());
        return causes.stream()
                .map(cause -> new GrowthCause(
                        cause.change(),
                        cause.tests().stream()
                                .filter(test -> !listed.contains(test.cost().method()))
                                .toList(),
                        cause.alternatives()))
                .filter(cause -> !cause.tests().isEmpty())
                .toList();
    }

    private static List<GrowthCause> merged(List<GrowthCause> first, List<GrowthCause> further) {
        Map<CodeChange, GrowthCause> causes = new LinkedHashMap<>();
        Stream.concat(first.stream(), further.stream())
                .forEach(cause -> causes.merge(cause.change(), cause, GateRule::merged));
        return List.copyOf(causes.values());
    }

    private static GrowthCause merged(GrowthCause one, GrowthCause other) {
        return new GrowthCause(
                one.change(),
                Stream.concat(one.tests().stream(), other.tests().stream()).toList(),
                one.alternatives().stream()
                        .filter(other.alternatives()::contains)
                        .toList());
    }
}
