package dev.postage.report.verdict.overall;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.ChangedMethods;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.SuiteCoverage;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.WideLimits;
import dev.postage.report.verdict.cause.Base;
import dev.postage.report.verdict.cause.OtherWork;
import dev.postage.report.verdict.cause.Rerun;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds what was checked of the rows, the changed code and the remaining work of a suite, once the gate has judged its
 * rows.
 *
 * @param baseline empty unless the suite was compared with one
 * @param strict whether small growth fails too
 */
public record SuiteCoverageFinder(JudgedSuite judged, Optional<SavedSuite> baseline, boolean strict, Base base) {
    public static final Rule<Row> FAILING_TEST = new Rule<>(
            "failing test",
            "A test that ends with an exception at either commit is not checked, unless it breaks a limit.",
            SuiteCoverageFinder::isFailing);

    public static final Rule<Row> NEW_TEST = new Rule<>(
            "new test",
            "A new test is measured, but not checked.",
            it -> it.row().checks().stream().allMatch(check -> check.before().isEmpty()));

    /** A row with what it is compared with. */
    public record Row(JudgedTest row, Base base) {}

    /** The same suite with its {@link JudgedSuite#coverage}. */
    public JudgedSuite withCoverage() {
        SuiteCost suite = judged.cost();
        Map<MethodKey, Unchecked> unchecked = new HashMap<>();
        for (JudgedTest row : judged.tests()) {
            unchecked(row).ifPresent(reason -> unchecked.put(row.method(), reason));
        }
        if (baseline.isEmpty()) {
            return judged.with(SuiteCoverage.NONE.withRows(unchecked, List.of()));
        }
        SavedSuite saved = baseline.get();
        List<CodeChange> changed = ChangedMethods.between(saved.code(), suite.code());
        List<JudgedTest> rows = judged.tests().stream()
                .map(row -> row.decidedBy(ruleOf(row, unchecked)))
                .toList();
        return judged.withTests(rows)
                .with(new SuiteCoverage(
                        unchecked,
                        tolerated(changed),
                        saved.absentTests(suite),
                        new SuiteCoverage.Methods(withoutStartup(changed, List.of(suite)), Set.of()),
                        OutsideGrowth.of(judged, saved, base),
                        Set.of()));
    }

    /** Leaves out the static initialisers that ran. They are compared as startup, and can never be part of a row. */
    public static List<CodeChange> withoutStartup(List<CodeChange> changed, Collection<SuiteCost> suites) {
        return changed.stream()
                .filter(change -> !change.key().name().equals("<clinit>")
                        || suites.stream()
                                .noneMatch(suite -> suite.code().executed().containsKey(change.key())))
                .toList();
    }

    /** A row that has not grown has met no rule for growth, but may be unchecked for the same reasons. */
    private static String ruleOf(JudgedTest row, Map<MethodKey, Unchecked> unchecked) {
        if (row.checks().stream().anyMatch(check -> check.fails() && !check.hasDefaultLimit())) {
            return Rule.LIMITS;
        }
        Map<Unchecked, Rule<?>> reasons = new EnumMap<>(Map.of(
                Unchecked.FAILING, FAILING_TEST,
                Unchecked.NEW, NEW_TEST,
                Unchecked.REPAIRED, OtherWork.FAILED_AT_BASE,
                Unchecked.OTHER_DATA, OtherWork.OTHER_DATA,
                Unchecked.RANDOM_DATA, OtherWork.RANDOM_DATA,
                Unchecked.EDITED, OtherWork.EDITED_TEST));
        Rule<?> ofReason = reasons.get(unchecked.get(row.method()));
        if (ofReason != null) {
            return ofReason.name();
        }
        return row.diagnosis().rule().or(() -> ruleOfWaiver(row)).orElse(Rule.LIMITS);
    }

    private static Optional<String> ruleOfWaiver(JudgedTest row) {
        Map<Waiver, Rule<?>> rules = new EnumMap<>(Map.of(
                Waiver.PASSED_RERUN,
                Rerun.SECOND_RUN,
                Waiver.BUYS_SPEED,
                WideLimits.MEMORY_FOR_SPEED,
                Waiver.OUTWEIGHED,
                WideLimits.FEW_BYTES));
        return rules.keySet().stream()
                .filter(waiver -> row.checks().stream().anyMatch(check -> check.isWaivedBy(waiver)))
                .map(waiver -> rules.get(waiver).name())
                .findFirst();
    }

    private Optional<Unchecked> unchecked(JudgedTest row) {
        if (FAILING_TEST.appliesTo(new Row(row, base))) {
            return Optional.of(Unchecked.FAILING);
        }
        return keepsLimits(row) ? baseline.flatMap(saved -> notCompared(row, saved)) : Optional.empty();
    }

    /**
     * Whether a row is a failing test. Only the build knows the failures at the base, and those outside the test
     * method.
     */
    private static boolean isFailing(Row facts) {
        JudgedTest row = facts.row();
        return (row.grown().isEmpty() && facts.base().unreliable().unfinished().test(row.method()))
                || (keepsLimits(row) && row.cost().isFailing());
    }

    private static boolean keepsLimits(JudgedTest row) {
        return !row.checks().isEmpty() && row.checks().stream().noneMatch(LimitCheck::fails);
    }

    private Optional<Unchecked> notCompared(JudgedTest row, SavedSuite saved) {
        if (base.unreliable().unequalData().test(row.method())) {
            return Optional.of(Unchecked.RANDOM_DATA);
        }
        if (NEW_TEST.appliesTo(new Row(row, base))) {
            return Optional.of(Unchecked.NEW);
        }
        if (saved.testData().isRepaired(row.cost())) {
            return Optional.of(Unchecked.REPAIRED);
        }
        if (saved.testData().hasOtherData(row.cost(), judged.cost())) {
            return Optional.of(Unchecked.OTHER_DATA);
        }
        if (row.edited()) {
            return Optional.of(Unchecked.EDITED);
        }
        return isWaived(row) ? Optional.of(Unchecked.WAIVED) : Optional.empty();
    }

    /** Whether only a waiver keeps it from failing. Growth that is too small to fail has been checked, whatever its cause. */
    private boolean isWaived(JudgedTest row) {
        Set<Waiver> conclusive = EnumSet.of(
                Waiver.SMALL,
                Waiver.PASSED_RERUN,
                Waiver.BUYS_SPEED,
                Waiver.OUTWEIGHED,
                Waiver.UNFINISHED,
                Waiver.IDLE);
        return row.checks().stream()
                        .flatMap(check -> check.waiver().stream())
                        .anyMatch(waiver -> !conclusive.contains(waiver.reason()))
                && (strict
                        || !WideLimits.check(row, judged.cost().metrics(), base::mainSaving)
                                .grown()
                                .isEmpty());
    }

    /** The reasons for an unchecked method that do not fail a build: noise, test data, and edits to the tests alone. */
    private static Set<Unchecked> tolerated(List<CodeChange> changed) {
        Set<Unchecked> reasons =
                EnumSet.of(Unchecked.WAIVED, Unchecked.REPAIRED, Unchecked.OTHER_DATA, Unchecked.RANDOM_DATA);
        if (changed.isEmpty()) {
            reasons.add(Unchecked.EDITED);
        }
        return reasons;
    }
}
