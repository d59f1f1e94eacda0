package dev.postage.report.document;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.hot.HotRules;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A changed method that a hot method calls, but that none of its compared calls ran.
 *
 * @param name as {@code package.Class#method}, followed by its descriptor
 * @param findings all those of the report, which show what it costs in other tests
 */
record UnreachedCallee(String name, List<? extends Finding> findings) {
    /** Whether it has grown so much elsewhere that one call of it would take the hot method over a limit. */
    boolean mayBreakLimit(HotMethod caller) {
        return findings.stream()
                .filter(ChangedMethod.class::isInstance)
                .map(ChangedMethod.class::cast)
                .filter(method -> isCallee(SourceNames.stable(method.code().key())))
                .flatMap(method -> method.costs().stream())
                .filter(ChangedMethod.Compared::ranTwice)
                .anyMatch(own -> caller.costs().stream()
                        .anyMatch(hot -> exceeds(hot, Metric.INSTRUCTIONS, own, ChangedMethod.Totals::instructions)
                                || exceeds(hot, Metric.BLOCKS, own, ChangedMethod.Totals::objects)));
    }

    private boolean isCallee(MethodKey method) {
        return name.equals(method.qualifiedName() + method.descriptor());
    }

    private static boolean exceeds(
            HotMethod.Cost hot, Metric metric, ChangedMethod.Compared own, ToLongFunction<ChangedMethod.Totals> total) {
        ChangedMethod.Totals before = own.before().orElseThrow();
        double added = (double) total.applyAsLong(own.after()) / own.after().calls()
                - (double) total.applyAsLong(before) / before.calls();
        return !HotRules.allows(metric, hot.after().perCall(metric), Math.round(added));
    }
}
