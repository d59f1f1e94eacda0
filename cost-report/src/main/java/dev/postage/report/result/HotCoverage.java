package dev.postage.report.result;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.hot.HotRules;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Decides how much of a change a hot method has checked, and had to check.
 *
 * <p>A callee that its calls have missed gives exit code 4 if its tests at the base are gone, or if it is called
 * directly and has grown too much in other tests. Any other only gets a warning, even in a strict gate, because it may
 * just build an error text, or implement an interface in a class that the hot method is never given.
 *
 * @param findings all those of the report
 */
record HotCoverage(HotMethod hot, List<? extends Finding> findings) {
    /**
     * Settles which changes need a check. A changed callee that the hot method's calls have missed only needs a check
     * if it may break a limit.
     */
    HotMethod settled() {
        HotMethod all = withOverloads();
        List<String> changes = hot.reach().changes();
        List<String> needed = hot.reach().affected().stream()
                .filter(name -> !changes.contains(name) || isNameOf(hot.method(), name) || mayBreakLimit(name))
                .toList();
        HotMethod.Reach covered = all.reach();
        HotMethod.Reach reach = new HotMethod.Reach(needed, covered.checked(), changes, covered.ran());
        return new HotMethod(hot.method(), all.costs(), reach, Optional.empty());
    }

    /** A method that is hot by its name is checked by the calls of all its overloads. */
    private HotMethod withOverloads() {
        String name = hot.method().qualifiedName();
        boolean byName = hot.reach().affected().contains(name)
                && !hot.reach().affected().contains(name + hot.method().descriptor());
        HotMethod result = hot;
        for (Finding each : findings) {
            if (byName
                    && each instanceof HotMethod other
                    && other.method().qualifiedName().equals(name)) {
                HotMethod.Reach reach = other.reach();
                HotMethod.Reach covered = new HotMethod.Reach(List.of(), reach.checked(), List.of(), reach.ran());
                result = result.plus(new HotMethod(hot.method(), List.of(), covered, Optional.empty()));
            }
        }
        return result;
    }

    /** Whether a callee has grown so much elsewhere that one call of it would take the hot method over a limit. */
    private boolean mayBreakLimit(String callee) {
        return findings.stream()
                .filter(ChangedMethod.class::isInstance)
                .map(ChangedMethod.class::cast)
                .filter(method -> isNameOf(SourceNames.stable(method.code().key()), callee))
                .flatMap(method -> method.costs().stream())
                .filter(ChangedMethod.Compared::ranTwice)
                .anyMatch(own -> hot.costs().stream()
                        .anyMatch(cost -> exceeds(cost, Metric.INSTRUCTIONS, own, ChangedMethod.Totals::instructions)
                                || exceeds(cost, Metric.BLOCKS, own, ChangedMethod.Totals::objects)));
    }

    private static boolean isNameOf(MethodKey method, String name) {
        return name.equals(method.qualifiedName() + method.descriptor());
    }

    private static boolean exceeds(
            HotMethod.Cost cost,
            Metric metric,
            ChangedMethod.Compared own,
            ToLongFunction<ChangedMethod.Totals> total) {
        ChangedMethod.Totals before = own.before().orElseThrow();
        double added = (double) total.applyAsLong(own.after()) / own.after().calls()
                - (double) total.applyAsLong(before) / before.calls();
        return !HotRules.allows(metric, cost.after().perCall(metric), Math.round(added));
    }
}
