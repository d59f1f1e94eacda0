package dev.postage.report.runs;

import dev.postage.agent.counts.LiveMemory;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Presents the snapshots of one JVM as the runs of a scenario for each {@link ServiceRow}.
 *
 * @param cold after the first run of the load
 * @param rounds the runs of the load that follow the warm-up, at least one, all of the same size
 */
public record ServiceRuns(ServiceSnapshot cold, List<LoadRound> rounds) {

    /** Stands for a thread in the largest run of the background. */
    private static final String TIMERS = "(timers in the last round)";

    /** The part of the background's steady cost that is due to scheduled jobs and periodic tasks. */
    public static Counts timers(RunSet background) {
        return Optional.ofNullable(background.upper().activity().totals().get(TIMERS))
                .map(ThreadTotals::counts)
                .orElse(Counts.ZERO);
    }

    /** The endpoints and listeners that any round reached. */
    public List<String> rows() {
        return rounds.stream()
                .flatMap(round -> round.rows().stream())
                .distinct()
                .toList();
    }

    /** The service's own methods that ran exactly once for each message, outside any row. */
    public Set<MethodKey> calledOncePerMessage() {
        List<Map<MethodKey, Long>> calls =
                rounds.stream().map(LoadRound::backgroundCalls).toList();
        long n = rounds.getFirst().n();
        return calls.getFirst().keySet().stream()
                .filter(method -> calls.stream().allMatch(round -> round.getOrDefault(method, 0L) == n))
                .collect(Collectors.toSet());
    }

    /** Whether a method of the service's own stays outside any row while it loops over the messages. */
    public boolean hasOwnLoop() {
        OwnCode own = OwnCode.of(cold.process().fingerprint());
        List<Tally> background = rounds.stream()
                .map(round -> round.after().outside(rows()).minus(round.before().outside(rows())))
                .toList();
        Map<MethodKey, Long> calls = rounds.getFirst().backgroundCalls();
        long n = rounds.getFirst().n();
        if (cold.calls().equals(OwnCalls.NONE)) {
            return false;
        }
        for (MethodKey method : background.getFirst().methods().keySet()) {
            boolean stillRunning =
                    calls.getOrDefault(method, 0L) == 0 && !method.name().startsWith("<");
            if (stillRunning && own.declares(method) && !OwnCode.isForeign(method)) {
                LongSummaryStatistics instructions = background.stream()
                        .map(round -> round.methods().getOrDefault(method, Counts.ZERO))
                        .collect(Collectors.summarizingLong(Counts::instructions));
                if (instructions.getMin() == instructions.getMax() && instructions.getMin() >= n) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A measurement for each round that reached the row, as if that round had come straight after the warm-up. */
    public List<RunSet> measurements(ServiceRow row) {
        return measurements(row, Optional.empty());
    }

    /** Like {@link #measurements(ServiceRow)}, with the given {@link Observations#consumers}. */
    public List<RunSet> measurements(ServiceRow row, Optional<List<String>> consumers) {
        return rounds.stream()
                .filter(round -> !row.isEndpoint() || round.rows().contains(row.name()))
                .map(round -> measurement(row, round, consumers))
                .toList();
    }

    private RunSet measurement(ServiceRow row, LoadRound round, Optional<List<String>> consumers) {
        ServiceSnapshot warm = rounds.getFirst().before();
        Tally warmUp = tally(row, warm);
        Tally counted = tally(row, round.after()).minus(tally(row, round.before()));
        Tally steady = row.isEndpoint() ? counted.scaled(round.scale(row.name())) : counted;
        // in the background, threads wait for work
        Counts waited = row.isEndpoint() ? round.waited(row.name()) : Counts.ZERO;
        Counts timers = row.name().equals(ServiceRow.BACKGROUND) || rows().isEmpty()
                ? round.after().timers().minus(round.before().timers()).positivePart()
                : Counts.ZERO;
        long n = warm.process().n();
        Run start = round.before().process();
        Run end = round.after().process();
        List<Run> runs = List.of(
                run(row, cold.process().n(), coldTally(row, round), Counts.ZERO, Counts.ZERO, cold.process()),
                run(row, n, warmUp, Counts.ZERO, Counts.ZERO, start),
                run(row, n + round.n(), warmUp.plus(steady), waited, timers, end));
        return new RunSet(runs, Optional.empty(), List.of())
                .withMetadata(metadata -> metadata.observing(seen -> seen.withConsumers(consumers)));
    }

    /**
     * The cost of a row's first request. The methods of an endpoint's first request are only known if no second one
     * came before the snapshot. A late message may also have ended while the snapshot was being taken, which then has
     * its row, but not its work.
     */
    private Tally coldTally(ServiceRow row, LoadRound round) {
        Tally counted = tally(row, cold);
        Counts first = round.after().handled(row.name()).first();
        boolean complete =
                cold.handled(row.name()).requests() == 1 && 2 * counted.total().instructions() >= first.instructions();
        return !row.isEndpoint() || complete ? counted : Tally.of(first);
    }

    private Tally tally(ServiceRow row, ServiceSnapshot snapshot) {
        if (row.isEndpoint()) {
            return snapshot.tally(row.name());
        }
        return snapshot.outside(row.isTotal() ? List.of() : rows());
    }

    private Run run(ServiceRow row, long n, Tally tally, Counts waited, Counts timers, Run process) {
        Counts all = Items.removedFrom(TimeEstimate.withoutWork(tally.total()));
        TreeMap<String, ThreadTotals> threads = new TreeMap<>();
        threads.put(row.name(), new ThreadTotals(all.minus(timers), OptionalLong.empty(), true));
        if (!timers.equals(Counts.ZERO)) {
            threads.put(TIMERS, new ThreadTotals(timers, OptionalLong.empty(), true));
        }
        ThreadActivity activity = new ThreadActivity(
                threads,
                process.activity().paths(),
                new TreeMap<>(),
                UncountedMethods.NONE,
                Peers.ofTotal(n, waited),
                Optional.empty(),
                Optional.empty());
        RunScope scope = process.scope().with(process.metadata().with(row), UncountedRuns.coverage(row, rounds));
        Optional<LiveMemory> live = row.isTotal() ? process.live() : Optional.empty();
        return new Run(n, tally, Optional.empty(), activity, scope, live);
    }
}
