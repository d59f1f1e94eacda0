package dev.postage.report.cost.lines;

import static dev.postage.report.runs.NoiseThresholds.SINGLE_JVM_NOISE_PERCENT;

import dev.postage.report.cost.lines.CallSites.Site;
import dev.postage.report.cost.lines.SiteMatcher.Surplus;
import dev.postage.report.runs.Counts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the call site at which each call path of one version diverges from the other version: the first call that is
 * new or more frequent, below the last call that both versions make alike. A new wrapper is not a divergence, because
 * the paths meet again below it.
 */
final class DivergenceFinder {
    /** A call whose frequency grows by more than this factor is blamed, even if each call also costs more. */
    private static final int MUCH_MORE_OFTEN = 2;

    private final Surplus surplus;
    private final List<Site> sites;
    private final long[] instructions;
    private final long[] addedInstructions;

    /**
     * For each frame, the first call and the first other site that both versions run. They show how often the method
     * was entered, whereas later sites may be in loops.
     */
    private final Map<Frame, Integer> firstCalls = new HashMap<>();

    private final Map<Frame, Integer> firstOthers = new HashMap<>();

    /** A method on one call path. */
    private record Frame(int caller, String method) {
        static Frame of(Site site) {
            return new Frame(site.caller, site.code.method());
        }
    }

    DivergenceFinder(Surplus surplus) {
        this.surplus = surplus;
        sites = surplus.sites;
        instructions = withCallees(site -> sites.get(site).cost.instructions());
        addedInstructions = withCallees(site -> surplus.costs[site].instructions());
        for (int site = 0; site < sites.size(); site++) {
            if (earlierRuns(site) > 0) {
                Map<Frame, Integer> first = sites.get(site).countsCalls() ? firstCalls : firstOthers;
                first.merge(Frame.of(sites.get(site)), site, (one, other) -> line(other) < line(one) ? other : one);
            }
        }
    }

    /** Returns an array, indexed by site, with the sum of a value over the site and everything that it calls. */
    long[] withCallees(IntToLongFunction value) {
        long[] sums = IntStream.range(0, sites.size()).mapToLong(value).toArray();
        for (int site = sums.length - 1; site >= 0; site--) {
            if (sites.get(site).caller >= 0) {
                sums[sites.get(site).caller] += sums[site];
            }
        }
        return sums;
    }

    /** Divides the whole added cost among the sites that are to blame for it. */
    SortedMap<Integer, Counts> costs() {
        SortedMap<Integer, Counts> costs = new TreeMap<>();
        int[] blamed = new int[sites.size()];
        for (int site = 0; site < blamed.length; site++) {
            int caller = sites.get(site).caller;
            boolean own = caller < 0 || isAlike(site) || isEnteredAlike(site);
            blamed[site] = own ? site : blamed[caller];
            if (!surplus.costs[site].equals(Counts.ZERO)) {
                costs.merge(blamed[site], surplus.costs[site], Counts::plus);
            }
        }
        return costs;
    }

    /** Whether both versions run a site, and any growth comes mainly from costlier runs rather than from more runs. */
    boolean isAlike(int site) {
        if (earlierRuns(site) <= 0) {
            return false;
        }
        double frequency = (double) sites.get(site).runs / earlierRuns(site);
        double cost = (double) instructions[site] / Math.max(1, instructions[site] - addedInstructions[site]);
        boolean muchMore = sites.get(site).countsCalls() && frequency > MUCH_MORE_OFTEN;
        return !runsMoreOften(site) || (!muchMore && frequency < cost / frequency);
    }

    /**
     * Whether a site's method is entered as often as before. A direct callee of an unchanged call always counts as
     * such, but a callback may run any number of times, as when a hash table calls {@code equals}.
     */
    private boolean isEnteredAlike(int site) {
        Site own = sites.get(site);
        return entries(site).anyMatch(entry -> (own.direct && isAlike(own.caller)) || !runsMoreOften(entry));
    }

    boolean isInSharedMethod(int site) {
        return entries(site).findAny().isPresent();
    }

    private Stream<Integer> entries(int site) {
        Frame frame = Frame.of(sites.get(site));
        return Stream.of(firstCalls.get(frame), firstOthers.get(frame)).filter(Objects::nonNull);
    }

    private int line(int site) {
        return sites.get(site).code.place().line();
    }

    long earlierRuns(int site) {
        return sites.get(site).runs - surplus.runs[site];
    }

    private boolean runsMoreOften(int site) {
        return surplus.runs[site] > earlierRuns(site) * SINGLE_JVM_NOISE_PERCENT / 100;
    }
}
