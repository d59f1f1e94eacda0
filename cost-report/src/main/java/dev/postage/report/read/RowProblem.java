package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.UncountedCode;
import java.util.Optional;

/**
 * Why the counts of a row cannot be trusted.
 *
 * @param reason a clause for the user
 */
record RowProblem(Kind kind, String reason) {

    enum Kind {
        /** The row ran code that could not be counted, so its counts are lower bounds. */
        UNCOUNTED_CODE,
        /** Its counts may be anything, as after a stack overflow. */
        DAMAGED_COUNTS
    }

    /** Empty if the test has none. Damage on another thread leaves the counts of its own thread intact. */
    static Optional<RowProblem> of(CodeCounts.Point details) {
        if (!details.problem().isEmpty()) {
            return Optional.of(decode(details.problem()));
        }
        return details.handedOver()
                .map(work -> decode(work.details().problem()))
                .filter(problem -> problem.kind == Kind.UNCOUNTED_CODE);
    }

    /** A counts file stores the kind as a prefix of the reason, which is therefore part of its format. */
    private static RowProblem decode(String stored) {
        return new RowProblem(
                stored.startsWith(UncountedCode.PROBLEM) ? Kind.UNCOUNTED_CODE : Kind.DAMAGED_COUNTS, stored);
    }
}
