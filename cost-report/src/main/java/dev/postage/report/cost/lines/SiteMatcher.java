package dev.postage.report.cost.lines;

import dev.postage.report.cost.lines.CallSites.Code;
import dev.postage.report.cost.lines.CallSites.Site;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Cancels the work that two versions share. Sites are first matched by their whole call path, then by fewer and fewer callers,
 * and last without the names of their methods. Work is thus recognised below a new wrapper, and after it was moved or renamed.
 */
final class SiteMatcher {
    private static final int WHOLE_PATH = Integer.MAX_VALUE;
    private static final List<Integer> CALLERS = List.of(WHOLE_PATH, 8, 4, 2, 1, 0);
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** What remains of each site of one version, by index, once the other version's share is taken away. */
    static final class Surplus {
        final List<Site> sites;
        final long[] runs;
        final Counts[] costs;

        Surplus(CallSites tree) {
            sites = tree.sites();
            runs = sites.stream().mapToLong(site -> Math.max(0, site.runs)).toArray();
            costs = sites.stream().map(site -> site.cost.positivePart()).toArray(Counts[]::new);
        }
    }

    private final Surplus one;
    private final Surplus other;

    private SiteMatcher(Surplus one, Surplus other) {
        this.one = one;
        this.other = other;
    }

    /** Removes from both what they have in common. */
    static void cancel(Surplus one, Surplus other) {
        SiteMatcher matcher = new SiteMatcher(one, other);
        for (int callers : CALLERS) {
            matcher.match(callers, code -> code.method() + " " + code.call() + " " + code.digest(), true);
            matcher.match(callers, code -> code.method() + " " + code.call(), true);
        }
        // a renamed class, a renamed method, and a call that has moved to another method
        matcher.matchCosts(code ->
                code.place().method() + " " + code.call().substring(code.call().indexOf('.') + 1));
        matcher.matchCosts(code -> (code.digest().isEmpty() ? code.method() : code.digest()) + " " + code.call());
        matcher.matchCosts(code -> code.call().isEmpty() ? code.method() + " " : code.call());
    }

    /** Code that merely looks alike offsets a cost, but does not show that a site ran before. */
    private void matchCosts(Function<Code, String> name) {
        match(0, name, false);
    }

    private void match(int callers, Function<Code, String> name, boolean withRuns) {
        Map<Long, List<Integer>> candidates = groups(other, callers, name);
        groups(one, callers, name).forEach((key, group) -> {
            List<Integer> partners = candidates.get(key);
            if (partners != null) {
                long runs = withRuns ? Math.min(runs(one, group), runs(other, partners)) : 0;
                Counts cost = cost(one, group).combine(cost(other, partners), Math::min);
                remove(one, group, runs, cost);
                remove(other, partners, runs, cost);
            }
        });
    }

    /** The sites that have something left, by a hash of their own name and those of their callers. */
    private static Map<Long, List<Integer>> groups(Surplus side, int callers, Function<Code, String> name) {
        IdentityHashMap<Code, String> names = new IdentityHashMap<>();
        long[] own = side.sites.stream()
                .mapToLong(site -> names.computeIfAbsent(site.code, name).hashCode())
                .toArray();
        Map<Long, List<Integer>> groups = new HashMap<>();
        for (int i = 0; i < own.length; i++) {
            if (side.runs[i] > 0 || !side.costs[i].equals(Counts.ZERO)) {
                long key = 0;
                for (int site = i, depth = 0;
                        site >= 0 && depth <= callers;
                        site = side.sites.get(site).caller, depth++) {
                    key = key * MULTIPLIER + own[site];
                }
                groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(i);
            }
        }
        return groups;
    }

    private static long runs(Surplus side, List<Integer> group) {
        return group.stream().mapToLong(site -> side.runs[site]).sum();
    }

    private static Counts cost(Surplus side, List<Integer> group) {
        return group.stream().map(site -> side.costs[site]).reduce(Counts::plus).orElseThrow();
    }

    /** Nothing tells the sites of a group apart, so each loses the same share. */
    private static void remove(Surplus side, List<Integer> group, long runs, Counts cost) {
        long allRuns = runs(side, group);
        Counts all = cost(side, group);
        for (int site : group) {
            side.runs[site] -= scaled(side.runs[site], runs, allRuns);
            side.costs[site] = reduced(side.costs[site], cost, all);
        }
    }

    /** What is left of a part after the whole has shrunk by {@code loss}. */
    static Counts reduced(Counts part, Counts loss, Counts whole) {
        if (loss.equals(whole)) {
            return Counts.ZERO;
        }
        SortedMap<String, Long> extra = new TreeMap<>(part.extra());
        extra.replaceAll((label, value) -> scaled(value, loss.extra(label), whole.extra(label)));
        return part.minus(new Counts(
                scaled(part.instructions(), loss.instructions(), whole.instructions()),
                scaled(part.blocks(), loss.blocks(), whole.blocks()),
                scaled(part.bytes(), loss.bytes(), whole.bytes()),
                extra));
    }

    private static long scaled(long value, long numerator, long denominator) {
        return numerator >= denominator ? value : Math.round((double) value * numerator / denominator);
    }
}
