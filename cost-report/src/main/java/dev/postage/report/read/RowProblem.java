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
        /** The row's counts may be arbitrarily wrong, for example after a stack overflow. */
        DAMAGED_COUNTS
    }

    /**
     * The problem of a test, if it has one. Damaged counts on another thread leave those of the test's own thread
     * intact.
     */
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
