package dev.postage.report.verdict.overall;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The changed methods that fail by the {@link BackgroundRule} if their growth repeats.
 *
 * @param open the methods that have not been counted again
 * @param sameTests whether the first runs of both commits had the same tests, any of which may feed those threads
 */
public record BackgroundSuspects(Set<MethodKey> open, Set<MethodKey> repeated, boolean sameTests, boolean strict) {
    /** The suspects of the first run, given the verdicts on the modules in which they ran. */
    public static BackgroundSuspects of(Set<MethodKey> methods, List<JudgedSuite> modules, boolean strict) {
        boolean sameTests = modules.stream()
                .allMatch(suite -> suite.tests().stream()
                        .allMatch(row ->
                                row.cost().row().isRequest() || suite.coverage().doesSameWork(row)));
        return new BackgroundSuspects(methods, Set.of(), sameTests, strict);
    }

    /** After a second run of the same tests at both commits. */
    public BackgroundSuspects after(MethodWorkload again) {
        Set<MethodKey> confirmed = new HashSet<>(repeated);
        confirmed.addAll(filter(open, BackgroundRule.suspects(again, strict)::contains));
        return new BackgroundSuspects(filter(open, method -> !again.compares(method)), confirmed, sameTests, strict);
    }

    /** The first run's costs with the methods that fail. One that only other tests have run is not compared. */
    public MethodWorkload applyTo(MethodWorkload first) {
        Map<MethodKey, MethodCost> before = new HashMap<>(first.comparedBefore());
        Map<MethodKey, MethodCost> after = new HashMap<>(first.comparedAfter());
        Set<MethodKey> failing = new HashSet<>(repeated);
        if (sameTests) {
            failing.addAll(open);
        } else {
            before.keySet().removeAll(open);
            after.keySet().removeAll(open);
        }
        return new MethodWorkload(first.name(), before, after, first.totalAfter(), Map.of(), failing);
    }

    private static Set<MethodKey> filter(Set<MethodKey> methods, Predicate<MethodKey> kept) {
        return methods.stream().filter(kept).collect(Collectors.toSet());
    }
}
