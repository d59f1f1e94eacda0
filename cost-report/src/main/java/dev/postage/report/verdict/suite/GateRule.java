package dev.postage.report.verdict.suite;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.EditedGrowth;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.WideLimits;
import dev.postage.report.verdict.cause.Base;
import dev.postage.report.verdict.cause.MeasuredRules;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which growth fails a suite, and which only gets a notice. Each row has strict and wide limits, and
 * the {@link MeasuredRules} say whether growth beyond each of them counts.
 *
 * @param strict whether all growth that changed code explains fails
 */
public record GateRule(SavedSuite baseline, boolean strict, Rerun rerun, Base base) {
    /** The verdict on a suite that was checked against its strict limits. */
    public JudgedSuite apply(JudgedSuite checked) {
        return SuiteOnPlatform.of(checked, baseline)
                .map(moved -> moved.judge(this::judge))
                .orElseGet(() -> judge(checked));
    }

    private JudgedSuite judge(JudgedSuite checked) {
        SuiteChanges changes =
                new SuiteChanges(baseline, checked, base.sameSource(), base.inlined(), base.editedResources());
        JudgedSuite marked =
                checked.map(row -> row.comparesOwnCost() && changes.isEdited(OwnGrowth.of(row)) ? row.asEdited() : row);
        MeasuredRules rules = new MeasuredRules(changes, marked, base, rerun, strict);
        marked = marked.map(row -> withEditedGrowth(row, rules, checked.cost()));
        marked = marked.map(row -> rules.mayHideGrowth(row) ? row.asDoubtful() : row);
        JudgedSuite notable = strict ? marked : marked.map(this::withoutTrifles);
        JudgedSuite small = rules.explain(notable.map(rerun::clear), GrowthSize.SMALL);
        JudgedSuite widened =
                marked.map(row -> WideLimits.check(row, checked.cost().metrics(), base::mainSaving));
        JudgedSuite large = rules.explain(widened.map(rerun::clear), GrowthSize.LARGE);
        return strict ? failOnBoth(large, small) : failOnLarge(large, small);
    }

    /** New arguments can dilute the mean of the later runs, or be the only later runs, so other figures count too. */
    private JudgedTest withEditedGrowth(JudgedTest row, MeasuredRules rules, SuiteCost suite) {
        boolean otherRuns = !row.ranAsOften();
        if (!row.edited()
                && !(otherRuns && baseline.testData().hasOtherData(row.cost(), suite))
                && !row.cost().row().isRequest()) {
            return row;
        }
        List<Limit> limits = row.checks().stream().map(LimitCheck::limit).toList();
        JudgedTest mean =
                new JudgedTest(row.cost(), row.firstBefore(), row.laterBefore().or(row::firstBefore), List.of());
        for (JudgedTest runs : otherRuns ? withSingleRuns(mean) : List.of(mean)) {
            JudgedTest part = runs.checked(limits);
            if (!part.comparesOwnCost()) {
                continue;
            }
            Optional<EditedGrowth> growth =
                    beyondDefaults(WideLimits.check(part, suite.metrics(), base::mainSaving), rules);
            if (growth.isEmpty() && strict) {
                growth = beyondDefaults(part, rules);
            }
            if (growth.isPresent()) {
                return row.with(growth.get());
            }
        }
        return row;
    }

    private static Optional<EditedGrowth> beyondDefaults(JudgedTest row, MeasuredRules rules) {
        List<LimitCheck> grown =
                row.grown().stream().filter(LimitCheck::hasDefaultLimit).toList();
        return rules.editedGrowth(new OwnGrowth(row, grown));
    }

    /** The mean, the first run, and the costliest later one against all those of the base, which has no maximum. */
    private static List<JudgedTest> withSingleRuns(JudgedTest row) {
        Optional<SavedSuite.Entry> together = row.laterBefore()
                .map(entry -> entry.adjusted(entry.own().map(total -> total * (entry.runs() - 1)), Counts.ZERO));
        return List.of(
                row,
                new JudgedTest(row.cost().onlyFirstRuns(), row.firstBefore(), together, List.of()),
                new JudgedTest(row.cost().onlyCostliestLaterRun(), row.firstBefore(), together, List.of()));
    }

    private JudgedTest withoutTrifles(JudgedTest row) {
        return WideLimits.waiveTrade(WideLimits.withoutTrifles(row), base::mainSaving);
    }

    /** The default gate: large growth fails, and small growth in any other row is a notice. */
    private static JudgedSuite failOnLarge(JudgedSuite large, JudgedSuite small) {
        List<JudgedTest> rows = rowByRow(
                large,
                small,
                (wide, narrow) -> fails(wide) || wide.isUnsettled()
                        ? wide
                        : WideLimits.withSmallGrowth(wide, narrow.waived(Waiver.SMALL)));
        List<GrowthCause> notices =
                without(small.causes(), large.tests().stream().filter(GateRule::fails));
        return large.explained(rows, large.causes(), notices);
    }

    /** The strict gate: both fail, and the causes of large growth come first. */
    private static JudgedSuite failOnBoth(JudgedSuite large, JudgedSuite small) {
        List<JudgedTest> rows = rowByRow(large, small, (wide, narrow) -> fails(wide) && !fails(narrow) ? wide : narrow);
        List<GrowthCause> further =
                without(small.causes(), large.causes().stream().flatMap(cause -> cause.tests().stream()));
        return large.explained(rows, merged(large.causes(), further), List.of());
    }

    private static boolean fails(JudgedTest row) {
        return !row.grown().isEmpty();
    }

    private static List<JudgedTest> rowByRow(JudgedSuite large, JudgedSuite small, BinaryOperator<JudgedTest> choice) {
        return IntStream.range(0, large.tests().size())
                .mapToObj(row ->
                        choice.apply(large.tests().get(row), small.tests().get(row)))
                .toList();
    }

    static List<GrowthCause> without(List<GrowthCause> causes, Stream<JudgedTest> tests) {
        Set<MethodKey> listed = tests.map(JudgedTest::method).collect(Collectors.toSet());
        List<GrowthCause> remaining = new ArrayList<>();
        for (GrowthCause cause : causes) {
            List<JudgedTest> others = cause.tests().stream()
                    .filter(test -> !listed.contains(test.method()))
                    .toList();
            if (!others.isEmpty()) {
                remaining.add(new GrowthCause(cause.change(), others, cause.alternatives(), cause.unmeasured()));
            }
        }
        return remaining;
    }

    static List<GrowthCause> merged(List<GrowthCause> first, List<GrowthCause> further) {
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
                        .filter(Set.copyOf(other.alternatives())::contains)
                        .toList(),
                Stream.concat(one.unmeasured().stream(), other.unmeasured().stream())
                        .collect(Collectors.toSet()));
    }
}
