package dev.postage.report.verdict.account;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.cause.CostPerCall;
import dev.postage.report.verdict.cause.Shares;

/** Weighs the part of a changed method's work that both sides did against all that either did. */
public record ComparedWork(MethodWorkload work, MethodKey method) {
    /** Whether the method was compared in at least half of its work on each side. */
    public boolean isMostOfBothSides() {
        return work.after(method).calls() > 0 && coversBase() && isMostOf(work.after(method), today());
    }

    /**
     * Whether the method ran on both sides, but the compared part says too little about it. New tests may well call it
     * more often than the old ones, as long as those make calls of a similar size.
     */
    public boolean isTooSmall() {
        return work.allBefore().containsKey(method)
                && work.all().containsKey(method)
                && !(coversBase() && (isMostOf(work.after(method), today()) || hasCallsOfSimilarSize()));
    }

    private boolean coversBase() {
        return isMostOf(work.before(method), work.allBefore().getOrDefault(method, MethodCost.NONE));
    }

    private boolean hasCallsOfSimilarSize() {
        return work.after(method).calls() > 0 && Shares.accountsFor(perCall(work.after(method)), perCall(today()));
    }

    private MethodCost today() {
        return work.all().getOrDefault(method, MethodCost.NONE);
    }

    private static double perCall(MethodCost cost) {
        return (double) new CostPerCall((double) cost.total().instructions(), (double) cost.calls()).mean();
    }

    private static boolean isMostOf(MethodCost part, MethodCost whole) {
        return Shares.accountsFor(
                (double) part.total().instructions(), (double) whole.total().instructions());
    }
}
