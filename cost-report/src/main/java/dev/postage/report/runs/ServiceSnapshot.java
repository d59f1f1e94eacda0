package dev.postage.report.runs;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a running service has counted since it started.
 *
 * @param process all of its work; {@link Run#n()} is the sum of the <code>{n}</code> that its load has been given
 * @param handled its endpoints and listeners, by name
 * @param work what they did, by the same names
 * @param timers the work of scheduled jobs and of the threads that run periodic tasks, in the standard metrics
 * @param uncounted who has run code that could not be instrumented
 * @param calls the calls of the service's own methods
 */
public record ServiceSnapshot(
        Run process,
        SortedMap<String, HandledRequests> handled,
        Map<String, RowWork> work,
        Counts timers,
        UncountedRuns uncounted,
        OwnCalls calls) {

    /** @param waits the items of the row's {@link Peers} */
    record RowWork(Tally tally, Counts waits) {
        static final RowWork NONE = new RowWork(Tally.of(Counts.ZERO), Counts.ZERO);
    }

    /**
     * Reads a snapshot of an agent with {@code requests=threads}.
     *
     * @param process the same counts as a {@linkplain Run#whole whole run}
     * @throws RunException if the records contradict each other
     */
    public static ServiceSnapshot of(RawCounts counts, Run process) throws RunException {
        SortedMap<String, HandledRequests> handled = HandledRequests.in(counts);
        SnapshotSums sums = new SnapshotSums(
                counts, ThreadFilter.standard(), process.scope().work());
        Snapshot all = counts.snapshots().getLast();
        Map<String, RowWork> work = new TreeMap<>();
        for (String row : handled.keySet()) {
            // a thread filter would take the asterisk in a route for a wildcard
            List<ThreadCounts> own = all.threads().stream()
                    .filter(thread -> HandlerRow.includes(row, thread.name()))
                    .toList();
            work.put(row, new RowWork(sums.tally(new Snapshot(all.mark(), own)), Peers.items(counts, own)));
        }
        return new ServiceSnapshot(
                process, handled, work, timers(counts, all), UncountedRuns.in(counts), OwnCalls.in(counts, all));
    }

    private static Counts timers(RawCounts counts, Snapshot all) {
        List<ServiceCounts.Row> rows = counts.service().map(ServiceCounts::rows).orElse(List.of());
        Stream<Counts> jobs = IntStream.range(0, rows.size())
                .filter(row -> rows.get(row).kind() == ServiceCounts.Kind.JOB)
                .mapToObj(counts.points()::get)
                .flatMap(job -> Stream.of(job.first(), job.later()))
                .map(cost -> new Counts(cost.instructions(), cost.blocks(), cost.bytes()));
        Stream<Counts> threads = all.threads().stream()
                .filter(thread -> !thread.name().startsWith(ServiceCounts.THREAD_PREFIX)
                        && UncountedMethods.isPeriodic(counts, thread))
                .map(thread -> new Counts(thread.instructions(), thread.blocks(), thread.bytes()));
        return Stream.concat(jobs, threads).reduce(Counts.ZERO, Counts::plus);
    }

    /** A copy with only these rows. The work of the others becomes background work. */
    public ServiceSnapshot withRows(Set<String> rows) {
        SortedMap<String, HandledRequests> kept = new TreeMap<>(handled);
        kept.keySet().retainAll(rows);
        return new ServiceSnapshot(process, kept, work, timers, uncounted, calls);
    }

    /** A copy without these rows. */
    public ServiceSnapshot withoutRows(Set<String> rows) {
        return withRows(
                handled.keySet().stream().filter(row -> !rows.contains(row)).collect(Collectors.toSet()));
    }

    /** The work that is in none of these rows. */
    Tally outside(List<String> rows) {
        return rows.stream().filter(row -> !HandlerRow.is(row)).map(this::tally).reduce(process.whole(), Tally::minus);
    }

    HandledRequests handled(String row) {
        return handled.getOrDefault(row, HandledRequests.NONE);
    }

    Tally tally(String row) {
        return work.getOrDefault(row, RowWork.NONE).tally();
    }

    Counts waited(String row) {
        return work.getOrDefault(row, RowWork.NONE).waits();
    }

    CallTree tree(String row) {
        return process.activity().paths().ofRow(row);
    }
}
