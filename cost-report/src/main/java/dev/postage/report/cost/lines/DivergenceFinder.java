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
 * Finds where each call path of one version parts from the other version for good: at the first call that is new or is made more
 * often, below the last one that both make alike. A new wrapper is no such place, because the paths meet again below it.
 */
final class DivergenceFinder {
    /** A call that is made over so many times as often is to blame, even if each has become more expensive too. */
    private static final int MUCH_MORE_OFTEN = 2;

    private final Surplus surplus;
    private final List<Site> sites;
    private final long[] instructions;
    private final long[] addedInstructions;

    /** The first call that both versions make in each frame, and the first other site. Later ones may be in loops. */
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

    /** By site, the sum of a value over it and everything that it calls. */
    long[] withCallees(IntToLongFunction value) {
        long[] sums = IntStream.range(0, sites.size()).mapToLong(value).toArray();
        for (int site = sums.length - 1; site >= 0; site--) {
            if (sites.get(site).caller >= 0) {
                sums[sites.get(site).caller] += sums[site];
            }
        }
        return sums;
    }

    /** The whole surplus, by the site that is to blame for it. */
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

    /** Whether the other version runs the site too, and its frequency has grown less than the cost of each run. */
    boolean isAlike(int site) {
        if (earlierRuns(site) <= 0) {
            return false;
        }
        double frequency = (double) sites.get(site).runs / earlierRuns(site);
        double cost = (double) instructions[site] / Math.max(1, instructions[site] - addedInstructions[site]);
        boolean muchMore = sites.get(site).countsCalls() && frequency > MUCH_MORE_OFTEN;
        return !runsMoreOften(site) || (!muchMore && frequency < cost / frequency);
    }

    /** Whether the site's method runs as often as before. Other code may call back any number of times, as a hash table calls equals. */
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
