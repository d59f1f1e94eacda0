package dev.postage.report.runs;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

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
        return Optional.ofNullable(background.upper().threads().get(TIMERS))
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

    /** A measurement for each round that reached the row, as if that round had come straight after the warm-up. */
    public List<RunSet> measurements(ServiceRow row) {
        return rounds.stream()
                .filter(round -> !row.isEndpoint() || round.rows().contains(row.name()))
                .map(round -> measurement(row, round))
                .toList();
    }

    private RunSet measurement(ServiceRow row, LoadRound round) {
        ServiceSnapshot warm = rounds.get(0).before();
        Tally warmUp = tally(row, warm);
        Tally counted = tally(row, round.after()).minus(tally(row, round.before()));
        Tally steady = row.isEndpoint() ? counted.scaled(round.scale(row.name())) : counted;
        // in the background, threads wait for work
        Counts waited = row.isEndpoint()
                ? round.after()
                        .waited(row.name())
                        .minus(round.before().waited(row.name()))
                        .map(round.scale(row.name()))
                : Counts.ZERO;
        Counts timers = row.name().equals(ServiceRow.BACKGROUND)
                ? round.after().timers().minus(round.before().timers()).positivePart()
                : Counts.ZERO;
        List<Run> runs = List.of(
                run(row, cold.process().n(), coldTally(row, round), Counts.ZERO, Counts.ZERO, cold.process()),
                run(
                        row,
                        warm.process().n(),
                        warmUp,
                        Counts.ZERO,
                        Counts.ZERO,
                        round.before().process()),
                run(
                        row,
                        warm.process().n() + round.n(),
                        warmUp.plus(steady),
                        waited,
                        timers,
                        round.after().process()));
        return new RunSet(runs, Optional.empty(), List.of());
    }

    /** The methods of an endpoint's first request are only known if no second one came before the snapshot. */
    private Tally coldTally(ServiceRow row, LoadRound round) {
        return !row.isEndpoint() || cold.handled(row.name()).requests() == 1
                ? tally(row, cold)
                : Tally.of(round.after().handled(row.name()).first());
    }

    private Tally tally(ServiceRow row, ServiceSnapshot snapshot) {
        if (row.isEndpoint()) {
            return snapshot.tally(row.name());
        }
        Tally rest = snapshot.process().whole();
        for (String endpoint : row.isTotal() ? List.<String>of() : rows()) {
            rest = rest.minus(snapshot.tally(endpoint));
        }
        return rest;
    }

    private Run run(ServiceRow row, long n, Tally tally, Counts waited, Counts timers, Run process) {
        Counts all = Items.removedFrom(TimeEstimate.withoutWork(tally.total()));
        TreeMap<String, ThreadTotals> threads = new TreeMap<>();
        threads.put(row.name(), new ThreadTotals(all.minus(timers), OptionalLong.empty(), true));
        if (!timers.equals(Counts.ZERO)) {
            threads.put(TIMERS, new ThreadTotals(timers, OptionalLong.empty(), true));
        }
        return new Run(
                n,
                n,
                tally,
                Optional.empty(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                threads,
                process.paths(),
                UncountedRuns.coverage(row, rounds),
                process.fingerprint().with(row.entries()),
                new TreeMap<>(),
                process.extraMetrics(),
                process.uncountedMetrics(),
                process.live().filter(memory -> row.isTotal()),
                process.work(),
                UncountedMethods.NONE,
                Peers.ofTotal(n, waited));
    }
}
