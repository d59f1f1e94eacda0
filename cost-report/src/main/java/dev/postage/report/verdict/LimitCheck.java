package dev.postage.report.verdict;

import dev.postage.report.cost.Amount;
import java.util.Optional;

/**
 * The result of checking one limit against one cost.
 *
 * @param limit the limit
 * @param actual the cost's value
 * @param before the baseline's value, if there is a comparable one; for a test it may cover another number of runs
 * @param allowed the highest value allowed; empty for a growth limit without a comparable baseline
 * @param outcome the result
 * @param waiver why the check passes although the value is above it, as a sentence; only a default limit can be waived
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

    /** The result of a check. */
    public enum Outcome {
        /** The value is within the limit, or the limit is waived. */
        HELD,
        /** The value is above the limit. */
        BROKEN,
        /** The limit is on growth and there is no comparable baseline, or it lies inside the measured range. */
        UNCHECKED
    }

    /** Whether the limit is between the lowest and the highest value that were measured. */
    public boolean undecided() {
        return outcome == Outcome.UNCHECKED && allowed.isPresent();
    }

    boolean isDefault() {
        return limit.origin() instanceof Origin.BuiltIn;
    }

    boolean breaksDefault() {
        return outcome == Outcome.BROKEN && isDefault();
    }

    /** A copy that passes for this reason, whatever its value. */
    LimitCheck waived(String reason) {
        return new LimitCheck(limit, actual, before, allowed, Outcome.HELD, Optional.of(reason));
    }
}
