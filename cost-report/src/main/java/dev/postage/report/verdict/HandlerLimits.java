package dev.postage.report.verdict;

import dev.postage.agent.counts.HandlerRow;

/** Keeps the fixed limits of a row away from its {@linkplain HandlerRow handlers}. They were chosen for the average. */
public final class HandlerLimits {

    private HandlerLimits() {}

    /** Whether a limit does not apply to the row of requests with this name, even if its pattern matches. */
    public static boolean isMeantForParent(ScopedLimit scoped, String row) {
        return HandlerRow.is(row)
                && !scoped.limit().needsBaseline()
                && scoped.scenarios().matches(HandlerRow.parent(row));
    }
}
