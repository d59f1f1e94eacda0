package dev.postage.agent.collect.rows;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.collect.snapshot.CallTreeSnapshot;
import dev.postage.agent.collect.snapshot.EndedThreads;
import dev.postage.agent.collect.snapshot.ThreadSnapshot;
import dev.postage.agent.collect.totals.CostBuilder;
import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.counts.ServiceCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds up the work that belongs to no test or request, by groups of threads. One thread at a time may use it. */
public final class BackgroundCosts {

    private static final int MOST_GROUPS = 100;
    private static final String OTHERS = "(other threads)";

    private final CounterTotals sums;
    private final EndedThreads ended;
    private final Set<String> groups = new HashSet<>();

    /** The counters when the first request began. They are added up later, so that this request need not wait. */
    private Map<String, ThreadSnapshot> startupCounters = Map.of();

    private final Map<String, InvocationCost> startup = new TreeMap<>();

    public BackgroundCosts(CounterTotals sums, EndedThreads ended) {
        this.sums = sums;
        this.ended = ended;
    }

    public void endStartup() {
        startupCounters = copy();
        startupCounters.remove(ServiceCounts.INCOMPLETE);
    }

    /**
     * A row for each group of threads.
     *
     * @param incomplete the slices that have ended, but are in no row yet
     */
    public List<ServiceCounts.Background> rows(InvocationCost incomplete) {
        startup.putAll(costs(startupCounters));
        startupCounters = Map.of();
        Map<String, InvocationCost> costs = costs(copy());
        InvocationCost zero = InvocationCost.zero(sums.width());
        costs.put(
                ServiceCounts.INCOMPLETE,
                costs.getOrDefault(ServiceCounts.INCOMPLETE, zero).plus(incomplete));
        for (Map.Entry<String, InvocationCost> before : startup.entrySet()) {
            costs.put(before.getKey(), costs.getOrDefault(before.getKey(), zero).minus(before.getValue()));
            costs.put(
                    ServiceCounts.STARTUP,
                    costs.getOrDefault(ServiceCounts.STARTUP, zero).plus(before.getValue()));
        }
        List<ServiceCounts.Background> rows = new ArrayList<>();
        for (Map.Entry<String, InvocationCost> row : costs.entrySet()) {
            if (row.getValue().totals[0] > 0) {
                rows.add(new ServiceCounts.Background(
                        row.getKey(), row.getValue().counts()));
            }
        }
        return rows;
    }

    private Map<String, InvocationCost> costs(Map<String, ThreadSnapshot> counters) {
        Map<String, InvocationCost> costs = new TreeMap<>();
        for (ThreadSnapshot group : counters.values()) {
            costs.put(group.name, new CostBuilder(sums).read(group.pages).totals());
        }
        return costs;
    }

    private Map<String, ThreadSnapshot> copy() {
        Map<String, ThreadSnapshot> copies = new HashMap<>();
        copies.put(ServiceCounts.INCOMPLETE, new ThreadSnapshot(ServiceCounts.INCOMPLETE));
        try {
            ended.hold();
            for (PostageThread state : PostageThreads.all()) {
                add(
                        state,
                        group(copies, state.reportedName == null ? state.thread.getName() : state.reportedName),
                        copies.get(ServiceCounts.INCOMPLETE));
            }
            for (ThreadSnapshot sum : ended.sums()) {
                group(copies, sum.name).add(sum.outsideRows(), 0);
            }
        } finally {
            ended.release();
        }
        return copies;
    }

    private static void add(PostageThread state, ThreadSnapshot group, ThreadSnapshot incomplete) {
        group.add(
                state.callTree == null
                        ? PostagePages.of(state, null)
                        : CallTreeSnapshot.backgroundPages(state.callTree),
                0);
        for (PostageExecution open = state.currentInvocation; open != null; open = open.around) {
            ThreadSnapshot target = open instanceof PostageSlice slice && (slice.isBackground() || slice.test != null)
                    ? group
                    : incomplete;
            target.addRunning(state, open);
            if (open instanceof PostageSlice slice && slice.tree != null) {
                target.add(CallTreeSnapshot.pages(slice.tree), 0);
            }
        }
    }

    private ThreadSnapshot group(Map<String, ThreadSnapshot> copies, String thread) {
        String wanted = EndedThreads.groupName(thread);
        String name = groups.size() < MOST_GROUPS || groups.contains(wanted) ? wanted : OTHERS;
        groups.add(name);
        if (!copies.containsKey(name)) {
            copies.put(name, new ThreadSnapshot(name));
        }
        return copies.get(name);
    }
}
