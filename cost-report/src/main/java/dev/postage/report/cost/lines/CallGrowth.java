package dev.postage.report.cost.lines;

import dev.postage.report.cost.lines.CallSites.Site;
import dev.postage.report.cost.lines.SiteMatcher.Surplus;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Attributes growth to the source lines at which two call trees {@linkplain DivergenceFinder diverge}. A line's growth
 * is the sum over all its call paths, minus the work that it replaces. Baselines have no call tree, so they use
 * {@link LineGrowth} instead.
 */
public final class CallGrowth {
    /** The path below a line is followed while it accounts for more than a fifth of the line's growth. */
    private static final int PATH_DIVISOR = 5;

    /** What each method of the earlier version did, on any path. */
    private final Set<Step> earlierSteps = new HashSet<>();

    private final Surplus added;
    private final DivergenceFinder divergences;
    private final SortedMap<Integer, Counts> growth;

    /** @param action see {@link Actions#kindOf} */
    private record Step(String method, String action) {}

    /** Compares two versions that handled the same number of messages. */
    public CallGrowth(CallSites before, CallSites now) {
        before.sites().stream().filter(site -> site.runs > 0).forEach(site -> remember(site, before));
        Surplus removed = new Surplus(before);
        added = new Surplus(now);
        SiteMatcher.cancel(removed, added);
        divergences = new DivergenceFinder(added);
        growth = divergences.costs();
        Map<String, Counts> saved = byMethod(before, new DivergenceFinder(removed).costs());
        Map<String, Counts> spent = byMethod(now, growth);
        growth.replaceAll((site, cost) -> SiteMatcher.reduced(
                cost,
                saved.getOrDefault(site(site).code.method(), Counts.ZERO),
                spent.get(site(site).code.method())));
    }

    private void remember(Site site, CallSites tree) {
        earlierSteps.add(new Step(site.code.method(), Actions.kindOf(site.action)));
        if (site.direct) {
            String caller = tree.sites().get(site.caller).code.method();
            earlierSteps.add(new Step(caller, site.code.place().methodName()));
        }
    }

    private static Map<String, Counts> byMethod(CallSites tree, Map<Integer, Counts> costs) {
        Map<String, Counts> sums = new HashMap<>();
        costs.forEach((site, cost) -> sums.merge(tree.sites().get(site).code.method(), cost, Counts::plus));
        return sums;
    }

    /** Every line that grew, without a description. */
    public List<LineCost> lines() {
        Map<LineCost, Counts> sums = new LinkedHashMap<>();
        growth.forEach((site, cost) -> sums.merge(site(site).code.place(), cost, Counts::plus));
        return sums.entrySet().stream()
                .filter(line -> !line.getValue().equals(Counts.ZERO))
                .map(line -> line.getKey().with("", line.getValue()))
                .toList();
    }

    /** Adds a description to one of the {@link #lines()}, and the call path on which the metric grew most. */
    public LineCost explained(LineCost line, ToLongFunction<Counts> metric) {
        LineCost place = line.with("", Counts.ZERO);
        int site = growth.keySet().stream()
                .filter(each -> site(each).code.place().equals(place))
                .max(Comparator.comparingLong(each -> metric.applyAsLong(growth.get(each))))
                .orElseThrow();
        List<Integer> below = heaviestPath(site, metric);
        return line.with(description(site, below), line.counts()).onPath(callers(site), callees(site, below));
    }

    private String description(int site, List<Integer> below) {
        String action = site(site).action;
        boolean reachesNewCode = divergences.earlierRuns(site) <= 0;
        if (!below.isEmpty() && site(below.getFirst()).direct) {
            int callee = below.getFirst();
            // the implementation says more than the interface
            action = action.endsWith("." + site(callee).code.place().method()) ? name(callee) : action;
            reachesNewCode |= divergences.isAlike(site) && !divergences.isInSharedMethod(callee);
        }
        if (reachesNewCode && !earlierSteps.contains(new Step(site(site).code.method(), Actions.kindOf(action)))) {
            return action.equals(Actions.NONE) ? "" : "now " + Actions.describe(action);
        }
        return site(site).countsCalls() && !divergences.isAlike(site)
                ? Actions.describe(action) + " more often"
                : Actions.describeCostlier(action);
    }

    private List<Integer> heaviestPath(int start, ToLongFunction<Counts> metric) {
        long[] weights = divergences.withCallees(site -> metric.applyAsLong(added.costs[site]));
        Map<Integer, Integer> heaviest = new HashMap<>();
        for (int site = start + 1; site < weights.length; site++) {
            if (weights[site] > weights[start] / PATH_DIVISOR) {
                heaviest.merge(site(site).caller, site, (one, other) -> weights[other] > weights[one] ? other : one);
            }
        }
        return Stream.iterate(heaviest.get(start), Objects::nonNull, heaviest::get)
                .toList();
    }

    private List<String> callers(int site) {
        List<String> names = Stream.iterate(site, each -> each >= 0, each -> site(each).caller)
                .map(this::name)
                .distinct()
                .skip(1)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.reverse(names);
        return names;
    }

    /**
     * The methods on the path below a site, followed by the call with which the path leaves the traced code, if any.
     */
    private List<String> callees(int site, List<Integer> below) {
        Stream<String> last = below.stream()
                .skip(Math.max(0, below.size() - 1))
                .map(each -> site(each).code.call())
                .filter(call -> call.contains(".") && !call.contains(".access$"));
        return Stream.concat(below.stream().map(this::name), last)
                .distinct()
                .filter(name -> !name.equals(name(site)))
                .toList();
    }

    private String name(int site) {
        return site(site).code.place().methodName();
    }

    private Site site(int index) {
        return added.sites.get(index);
    }
}
