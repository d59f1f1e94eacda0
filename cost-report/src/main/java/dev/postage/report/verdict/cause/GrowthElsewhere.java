package dev.postage.report.verdict.cause;

import static dev.postage.report.verdict.cause.Decision.waiveIf;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.MethodCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.cause.MeasuredRules.Case;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The last of the {@link MeasuredRules}, for growth outside the changed code. Not thread-safe. */
final class GrowthElsewhere {
    private final SuiteChanges changes;
    private final ChangeCosts costs;
    private final Rerun rerun;
    private final boolean strict;
    private final Set<MethodKey> testCode;

    GrowthElsewhere(SuiteChanges changes, ChangeCosts costs, SuiteCost suite, Rerun rerun, boolean strict) {
        this.changes = changes;
        this.costs = costs;
        this.rerun = rerun;
        this.strict = strict;
        this.testCode = suite.code().methods().stream()
                .filter(MethodCode::ofTests)
                .map(MethodCode::key)
                .collect(Collectors.toSet());
    }

    /** Until the row has been counted again, its failure is provisional. */
    Optional<Decision> betweenCommits(Case measured) {
        OwnGrowth row = measured.row();
        List<CodeChange> suspects = changes.suspectsOf(row, measured.size().isRepeatableIn(row)).stream()
                .sorted(Comparator.comparing(costs.checksAmong(costs.in(row))::contains))
                .toList();
        boolean unknown = changes.reach().ranUnknownCode(row, changes.baseline().code());
        return waiveIf(suspects.isEmpty() && !unknown, Waiver.SAME_CODE)
                .or(() -> waiveIf(measured.size() == GrowthSize.SMALL && !strict, Waiver.UNMEASURED))
                .or(() -> waiveIf(changes.isRecompiled(row) && !mayHaveGrownInMainCode(row), Waiver.UNMEASURED))
                .or(() -> waiveIf(rerun.missed(row.test()), Waiver.NOT_RECOUNTED))
                .or(() -> blameLikeliest(measured, suspects));
    }

    /**
     * A saved baseline cannot be counted again, so weak evidence needs more growth, or a second run of today's code.
     */
    Optional<Decision> sinceSaving(Case measured) {
        OwnGrowth row = measured.row();
        boolean striking = row.breaksLimitOnOperations() || row.largestGrowth() >= 2;
        List<CodeChange> suspects =
                changes.suspectsOf(row, striking && measured.size().isRepeatableIn(row));
        if (suspects.isEmpty()) {
            boolean unknown =
                    changes.reach().ranUnknownCode(row, changes.baseline().code());
            return waiveIf(true, unknown ? Waiver.UNKNOWN_CODE : Waiver.SAME_CODE);
        }
        boolean counts = measured.size() == GrowthSize.LARGE
                ? !grewInTestCode(row)
                : (strict && rerun.covers(row.test())) || hasUnmeasuredChange(row);
        return waiveIf(!counts, Waiver.UNMEASURED).or(() -> blameLikeliest(measured, suspects));
    }

    /** A test that inlines a larger constant of the main code may merely build a larger input. */
    private boolean mayHaveGrownInMainCode(OwnGrowth row) {
        Counts main = row.test().cost().costsOf(method -> !testCode.contains(method)).values().stream()
                .map(MethodCost::basis)
                .reduce(Counts.ZERO, Counts::plus);
        return row.grown().stream()
                .anyMatch(check -> check.limit().measure().id().of(main) >= row.totalGrowth(check) / 2);
    }

    /** Whether the growth must be in the test code, because all other code costs less than half of it. */
    private boolean grewInTestCode(OwnGrowth row) {
        TestCost cost = row.test().cost();
        Counts outside = cost.details().orElseThrow().uses().stream()
                .filter(use -> testCode.contains(use.code()) && !use.scaffolding())
                .map(TestDetails.Use::cost)
                .reduce(cost.ownInAllRuns(), Counts::minus);
        return row.grown().stream()
                .allMatch(check -> check.limit().measure().id().of(outside) < row.totalGrowth(check) / 2);
    }

    /** The agent does not total the methods of a service. A new call or a uniform rise is then the only evidence. */
    private boolean hasUnmeasuredChange(OwnGrowth row) {
        return row.test().cost().inclusive().isEmpty()
                && changes.ranBy(row).stream()
                        .anyMatch(change ->
                                change.callsMore() || row.grown().stream().anyMatch(row::cheapestGrew));
    }

    /** Names the first of the suspects, none of which is known to account for the growth. */
    private Optional<Decision> blameLikeliest(Case measured, List<CodeChange> suspects) {
        return Decision.fail(suspects.stream()
                .findFirst()
                .map(cause -> new Attribution(
                        cause,
                        false,
                        GrowthShares.contributors(
                                measured.row(), measured.costs(), cause, changes.unmeasuredIn(measured.row())),
                        suspects.subList(1, suspects.size()))));
    }
}
