package dev.postage.report.verdict;

import dev.postage.report.cost.Amount;
import java.util.Optional;

/**
 * The result of checking one limit against one cost.
 *
 * @param limit the limit
 * @param actual the cost's value
 * @param before the baseline's value, if there is a comparable one; for a test it may cover another number of runs
 * @param allowed the highest value allowed; empty when there is nothing to grow from
 * @param outcome what came out
 */
public record LimitCheck(
        Limit limit, Amount actual, Optional<Amount> before, Optional<Allowance> allowed, Outcome outcome) {
    /** What came out of a check. */
    public enum Outcome {
        /** The value is within the limit. */
        HELD,
        /** The value is above the limit. */
        BROKEN,
        /**
         * The limit is on growth and there is nothing comparable to grow from, or it is between the lowest and the highest
         * value that were measured.
         */
        UNCHECKED
    }

    /** Whether the limit is between the lowest and the highest value that were measured. */
    public boolean undecided() {
        return outcome == Outcome.UNCHECKED && allowed.isPresent();
    }
}
