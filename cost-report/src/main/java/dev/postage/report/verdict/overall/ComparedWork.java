package dev.postage.report.verdict.overall;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.cause.Shares;

/** Weighs the part of a changed method's work that both sides did against all that either did. */
public record ComparedWork(MethodWorkload work, MethodKey method) {
    /** The default limit on a test's instructions, which a call must keep if its test cannot be compared. */
    static final int MAX_GROWTH_PERCENT = 30;

    static final int MAX_ADDED = 2_000;

    /** A further check of an argument may well be a third of a tiny method. */
    static final int MAX_ADDED_PER_CALL = 50;

    /** Whether the method was compared in at least half of its work on each side. */
    public boolean isMostOfBothSides() {
        return work.after(method).calls() > 0 && coversBase() && isMostOf(work.after(method), today());
    }

    /**
     * Whether the method ran on both sides, but the compared part says too little about it. New tests may well call it
     * more often than the old ones, as long as those make calls of a similar size.
     */
    public boolean isTooSmall() {
        return work.totalBefore().containsKey(method)
                && work.totalAfter().containsKey(method)
                && !(coversBase() && (isMostOf(work.after(method), today()) || hasCallsOfSimilarSize()));
    }

    /**
     * Whether most of the method's earlier work could not be compared, and its calls now cost more. The reason may be
     * other input, or a regression.
     */
    public boolean mayHaveGrown() {
        if (coversBase()) {
            return false;
        }
        MetricDiff all = instructions(work.totalBefore().get(method), today());
        double added = all.addedPerCall();
        return added > Math.max(MAX_ADDED_PER_CALL, all.meanBefore() * MAX_GROWTH_PERCENT / 100)
                && added * all.commonCalls() > MAX_ADDED;
    }

    private boolean coversBase() {
        return isMostOf(work.before(method), work.totalBefore().getOrDefault(method, MethodCost.NONE));
    }

    private boolean hasCallsOfSimilarSize() {
        // without a compared call there is no mean, and that accounts for nothing
        MetricDiff fromPartToWhole = instructions(work.after(method), today());
        return Shares.accountsFor(fromPartToWhole.meanBefore(), fromPartToWhole.meanAfter());
    }

    private MethodCost today() {
        return work.totalAfter().getOrDefault(method, MethodCost.NONE);
    }

    private static MetricDiff instructions(MethodCost one, MethodCost other) {
        return new MethodDiff(one, other).in(Counts::instructions).roundedDown();
    }

    private static boolean isMostOf(MethodCost part, MethodCost whole) {
        return Shares.accountsFor(
                (double) part.total().instructions(), (double) whole.total().instructions());
    }
}
