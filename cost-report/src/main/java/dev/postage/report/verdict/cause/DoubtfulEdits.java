package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.EditedGrowth;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;

/**
 * Decides whether the edit of a test may hide a regression. A saved baseline cannot run the test's old version, but it
 * knows what each method cost per call.
 */
record DoubtfulEdits(SuiteFacts facts) {
    /** The default limit on a test's instructions, which each call must keep if its tests cannot be compared. */
    private static final double MAX_FACTOR = 1.3;

    /** A further check of an argument may well be a third of a tiny method. */
    private static final int MAX_ADDED_PER_CALL = 50;

    /**
     * A test that has grown is cleared if each change in it is new code, was checked by other tests, or costs the same
     * per call. One that has not grown may only be making fewer calls of costlier code.
     */
    boolean mayHideGrowth(JudgedTest test) {
        boolean edited = test.edited() || test.editedGrowth().isPresent();
        if (!edited || !test.comparesOwnCost() || test.cost().isFailing()) {
            return false;
        }
        OwnGrowth row = OwnGrowth.of(test);
        List<ChangeCost> costs = facts.costs().in(row);
        if (test.editedGrowth().isEmpty()) {
            return costs.stream().anyMatch(this::hasFewerButCostlierCalls);
        }
        EditedGrowth growth = test.editedGrowth().get();
        boolean causeMeasured = costs.stream().anyMatch(cost -> cost.change().equals(growth.change()));
        return !causeMeasured
                || costs.stream()
                        .anyMatch(cost -> mayHaveGrown(cost, growth.check().metric()));
    }

    private boolean hasFewerButCostlierCalls(ChangeCost cost) {
        if (cost.isLibrary() || isCheckedElsewhere(cost)) {
            return false;
        }
        MethodDiff calls = facts.costs().inSavedTests(cost.change());
        return calls.ranOnBothSides() && calls.callFactor() * MAX_FACTOR < 1 && runsLonger(calls);
    }

    private boolean mayHaveGrown(ChangeCost cost, MetricId broken) {
        if (cost.change().kind() == CodeChange.Kind.ADDED || isCheckedElsewhere(cost)) {
            return false;
        }
        MethodDiff calls = facts.costs().inSavedTests(cost.change());
        if (cost.isLibrary() || !calls.ranOnBothSides() || runsLonger(calls)) {
            return true;
        }
        if (MethodCost.OPERATIONS.contains(broken.label())) {
            return calls.in(broken.label()).exceeds(1);
        }
        // a baseline has no other built-in metric by method
        return broken.type().isBuiltIn()
                || (broken != Metric.INSTRUCTIONS && calls.in(broken::of).exceeds(MAX_FACTOR));
    }

    /** Whether tests that were not edited still do most of the work that it did in the baseline. */
    private static boolean isCheckedElsewhere(ChangeCost cost) {
        MetricDiff unedited = cost.measured().in(Counts::instructions);
        return cost.measured().ranOnBothSides()
                && Shares.accountsFor((double) unedited.after(), (double) unedited.before());
    }

    private static boolean runsLonger(MethodDiff calls) {
        MetricDiff work = calls.in(Counts::instructions);
        return work.exceeds(MAX_FACTOR) && work.addedPerCall() > MAX_ADDED_PER_CALL;
    }
}
