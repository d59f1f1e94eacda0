package dev.postage.report.measure;

import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Sizes;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.LoadRound;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.ServiceRuns;
import dev.postage.report.runs.ServiceSnapshot;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rounds of a service's load at its smaller sizes. They follow all other rounds in the same JVM, and so cannot affect them.
 *
 * @param bySize empty for a service without sizes
 */
record SizeRounds(SortedMap<Long, LoadRound> bySize) {
    /** The service is warm already, but a new size can mean a new SQL statement, which drivers prepare after a few uses. */
    private static final long WARM_UP = 20;

    /**
     * A warm-up and a round for each smaller size.
     *
     * @param messages as at the largest size, so that the cost of connecting is spread over as many requests
     */
    static List<Step> steps(Sizes sizes, long messages) {
        return sizes.smaller().stream()
                .flatMap(size -> Stream.of(Math.min(WARM_UP, messages), messages)
                        .map(n -> new Step(n, SnapshotRequest.ALL, OptionalLong.of(size))))
                .toList();
    }

    /**
     * Reads the rounds from snapshots that end with those of the {@link #steps}.
     *
     * @throws LaunchException if the requests of a size have failed
     */
    static SizeRounds of(Sizes sizes, List<ServiceSnapshot> snapshots) throws LaunchException {
        SortedMap<Long, LoadRound> rounds = new TreeMap<>();
        Iterator<ServiceSnapshot> next =
                snapshots.listIterator(snapshots.size() - 2 * sizes.smaller().size());
        for (long size : sizes.smaller()) {
            try {
                rounds.put(size, ServiceRounds.checked(new LoadRound(next.next(), next.next())));
            } catch (LaunchException e) {
                throw new LaunchException("at size " + size + ", " + e.getMessage(), e.lastLines());
            }
        }
        return new SizeRounds(rounds);
    }

    /** Adds all sizes to the cost of an endpoint. The other rows include background work, which grows with time instead. */
    Cost addedTo(Cost largest, Sizes sizes, Listener listener) {
        ServiceRow row = largest.serviceRow().orElseThrow();
        if (bySize.isEmpty() || !row.isEndpoint()) {
            return largest;
        }
        SortedMap<Long, Cost> costs = new TreeMap<>(Map.of(sizes.largest(), largest));
        for (long size : sizes.smaller()) {
            LoadRound round = bySize.get(size);
            List<RunSet> runs = new ServiceRuns(round.before(), List.of(round)).measurements(row);
            if (runs.isEmpty()) {
                listener.warning(PlainText.printable(row.scenario()) + ": the load did not reach it at size " + size
                        + ", so its growth is unknown");
                return largest;
            }
            costs.put(size, Cost.of(largest.scenario(), runs, Owners.standard()));
        }
        return largest.withSizes(SizeCosts.of(costs, sizes.predicted()));
    }

    /** The lines of an endpoint by size, if the rounds were counted by line. */
    Map<Long, List<MeasuredLine>> lines(ServiceRow row) {
        Map<Long, List<MeasuredLine>> lines = new HashMap<>();
        if (row.isEndpoint()) {
            bySize.forEach((size, round) -> lines.put(
                    size,
                    ServicePaths.lines(row, round, false, tree -> LineCosts.of(tree, Owners.standard()))
                            .lines()));
        }
        return lines;
    }
}
