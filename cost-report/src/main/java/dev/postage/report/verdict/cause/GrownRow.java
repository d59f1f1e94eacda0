package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A row that breaks a default limit, with all that a {@link GrowthRule} may look at.
 *
 * @param costs of the changes that it ran
 * @param cause the change that accounts for the growth, if any does
 */
public record GrownRow(
        OwnGrowth row, GrowthSize size, List<ChangeCost> costs, Optional<Attribution> cause, SuiteFacts suite) {
    SuiteChanges changes() {
        return suite.changes();
    }

    UnreliableRows unreliable() {
        return suite.base().unreliable();
    }

    TestCost cost() {
        return row.cost();
    }

    /** The changes that have a visible link to the row, the likeliest first. */
    List<CodeChange> linked() {
        return suite.suspects().of(row, /* remote= */ false);
    }

    /**
     * The {@link #linked} changes and, unless timing alone can break the row's limits, the changes without a visible
     * link. Mere checks come last.
     */
    List<CodeChange> suspects() {
        List<CodeChange> checks = suite.costs().checksAmong(suite.costs().in(row));
        return suite.suspects().of(row, size.isRepeatableIn(row)).stream()
                .sorted(Comparator.comparing(checks::contains))
                .toList();
    }

    /** The first of the suspects, none of which is known to account for the growth. */
    Optional<Attribution> likeliestCause() {
        List<CodeChange> suspects = suspects();
        return suspects.stream()
                .findFirst()
                .map(first -> new Attribution(
                        first,
                        false,
                        GrowthShares.contributors(
                                row, costs, first, suite.suspects().unmeasuredIn(row)),
                        suspects.subList(1, suspects.size())));
    }

    /** Whether this part of its cost can account for a broken limit. */
    boolean mayHaveGrownIn(Counts part) {
        return row.grown().stream()
                .anyMatch(check -> Shares.accountsFor((double) check.metric().of(part), row.totalGrowth(check)));
    }

    /**
     * Whether growth that says little about production is only a notice. A row that includes its mocks has no such
     * excuse.
     */
    boolean allowsNotice() {
        return !suite.strict() && size == GrowthSize.LARGE && cost().whole().isPresent();
    }
}
