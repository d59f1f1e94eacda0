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
 * @param waiver why the limit holds although the value is above it, as a sentence; only a default limit can be waived
 */
public record LimitCheck(
        Limit limit,
        Amount actual,
        Optional<Amount> before,
        Optional<Allowance> allowed,
        Outcome outcome,
        Optional<String> waiver) {
    /** A check whose limit is not waived. */
    public LimitCheck(
            Limit limit, Amount actual, Optional<Amount> before, Optional<Allowance> allowed, Outcome outcome) {
        this(limit, actual, before, allowed, outcome, Optional.empty());
    }

    /** What came out of a check. */
    public enum Outcome {
        /** The value is within the limit, or the limit is waived. */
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
