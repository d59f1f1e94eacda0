package dev.postage.report.verdict.account;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.code.ChangedMethods;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.SuiteAccount;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.WideLimits;
import dev.postage.report.verdict.cause.Base;
import dev.postage.report.verdict.cause.BaseCommit;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Accounts for the rows, the changed code and the remaining work of a suite, once the gate has judged its rows.
 *
 * @param baseline empty unless the suite was compared with one
 * @param strict whether small growth fails too
 */
public record SuiteBooks(JudgedSuite judged, Optional<SavedSuite> baseline, boolean strict, Base base) {
    /** The same suite with its account. */
    public JudgedSuite close() {
        SuiteCost suite = judged.cost();
        Map<MethodKey, Unchecked> unchecked = new HashMap<>();
        judged.tests()
                .forEach(row -> unchecked(row)
                        .ifPresent(reason -> unchecked.put(row.cost().method(), reason)));
        List<CodeChange> changed = baseline.map(saved -> ChangedMethods.between(saved.code(), suite.code()))
                .orElse(List.of());
        return judged.with(new SuiteAccount(
                unchecked,
                tolerated(changed),
                baseline.map(saved -> saved.absentTests(suite)).orElse(List.of()),
                withoutStartup(changed, List.of(suite)),
                baseline.map(saved -> OutsideGrowth.of(judged, saved, base)).orElse(List.of()),
                Set.of(),
                baseline.map(saved -> saved.format().judgesMainCode()).orElse(true)));
    }

    /** Leaves out the static initialisers that ran. They are compared as startup, and can never be part of a row. */
    public static List<CodeChange> withoutStartup(List<CodeChange> changed, Collection<SuiteCost> suites) {
        return changed.stream()
                .filter(change -> !change.key().name().equals("<clinit>")
                        || suites.stream()
                                .noneMatch(suite -> suite.code().executed().containsKey(change.key())))
                .toList();
    }

    private Optional<Unchecked> unchecked(JudgedTest row) {
        // only the build knows the failures at the base, and those outside the test method
        if (row.grown().isEmpty()
                && base instanceof BaseCommit commit
                && commit.unfinished().test(row.cost().method())) {
            return Optional.of(Unchecked.FAILING);
        }
        if (row.checks().isEmpty()
                || row.checks().stream().anyMatch(check -> check.outcome() == LimitCheck.Outcome.BROKEN)) {
            return Optional.empty();
        }
        if (row.cost().isFailing()) {
            return Optional.of(Unchecked.FAILING);
        }
        return baseline.flatMap(saved -> notCompared(row, saved));
    }

    private Optional<Unchecked> notCompared(JudgedTest row, SavedSuite saved) {
        if (row.checks().stream().allMatch(check -> check.before().isEmpty())) {
            return Optional.of(Unchecked.NEW);
        }
        if (saved.isRepaired(row.cost())) {
            return Optional.of(Unchecked.REPAIRED);
        }
        if (saved.hasOtherData(row.cost(), judged.cost())) {
            return Optional.of(Unchecked.OTHER_DATA);
        }
        return row.edited()
                ? Optional.of(Unchecked.EDITED)
                : isWaived(row, saved) ? Optional.of(Unchecked.WAIVED) : Optional.empty();
    }

    /** Whether only a waiver keeps it from failing. Growth that is too small to fail has been checked, whatever its cause. */
    private boolean isWaived(JudgedTest row, SavedSuite saved) {
        Set<Waiver> conclusive = EnumSet.of(
                Waiver.SMALL,
                Waiver.PASSED_RERUN,
                Waiver.BUYS_SPEED,
                Waiver.OUTWEIGHED,
                Waiver.UNFINISHED,
                Waiver.IDLE);
        return row.checks().stream()
                        .map(LimitCheck::waiver)
                        .anyMatch(it -> it.isPresent() && conclusive.stream().noneMatch(kind -> kind.explains(it)))
                && (strict
                        || !WideLimits.check(row, judged.cost().metrics(), saved.format())
                                .grown()
                                .isEmpty());
    }

    /** Chance and test data must not fail a build, and nor must an edit to the tests alone. An older baseline keeps its verdict. */
    private Set<Unchecked> tolerated(List<CodeChange> changed) {
        if (baseline.filter(saved -> !saved.format().requiresCheckedRows()).isPresent()) {
            return EnumSet.complementOf(EnumSet.of(Unchecked.NEW));
        }
        return changed.isEmpty()
                ? EnumSet.of(Unchecked.WAIVED, Unchecked.REPAIRED, Unchecked.OTHER_DATA, Unchecked.EDITED)
                : EnumSet.of(Unchecked.WAIVED, Unchecked.REPAIRED, Unchecked.OTHER_DATA);
    }
}
