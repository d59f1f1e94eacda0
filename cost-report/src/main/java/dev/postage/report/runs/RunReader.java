package dev.postage.report.runs;

import dev.postage.agent.counts.Handovers;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.runs.RunException.Reason;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the records of one counts file into a run and refuses those that cannot be trusted. */
final class RunReader {
    /** Observed: a snapshot of a polling consumer had 2 of 195,639 objects in its paths only. */
    private static final int LIVE_TOLERANCE_DIVISOR = 1_000;

    private static final String JACOCO = "org.jacoco.agent.rt.";

    private final long n;
    private final RawCounts counts;
    private final ThreadFilter filter;
    private final CountsDecoder decoder;
    private final MethodWork work;
    private final SnapshotSums snapshots;

    RunReader(long n, RawCounts counts, ThreadFilter filter) {
        if (n < 1) {
            throw new IllegalArgumentException("a run needs at least 1 delivery, but has " + n);
        }
        this.n = n;
        this.counts = counts;
        this.filter = filter.withDeliverers(counts.deliverers());
        this.decoder = new CountsDecoder(counts);
        this.work = supportsTime() && decoder.obstacleToTime().isEmpty() ? new MethodWork(counts) : MethodWork.UNKNOWN;
        this.snapshots = new SnapshotSums(counts, this.filter, work);
    }

    /**
     * Whether the counts allow a time estimate. An estimate that left out the work of intrinsics would be far too low
     * for some programs.
     */
    private boolean supportsTime() {
        return !counts.mixes().isEmpty()
                && Unit.INSTRUCTIONS.label().equals(counts.fingerprint().get(Fingerprint.COUNTED));
    }

    private SortedMap<String, String> uncountedMetrics() {
        SortedMap<String, String> reasons = decoder.uncountedMetrics();
        if (supportsTime()) {
            decoder.obstacleToTime().ifPresent(reason -> reasons.put(TimeEstimate.LABEL, reason));
        }
        return reasons;
    }

    Run withDeliveryPoint() throws RunException {
        Snapshot exit = exit();
        if (counts.deliveries() != n) {
            throw wrongDeliveries();
        }
        Snapshot begin = snapshots
                .find(Mark.Kind.FIRST_BEGIN, 1)
                .orElseThrow(() -> new RunException(
                        Reason.NO_WINDOW,
                        "the counts file has " + n
                                + " deliveries but does not mark the start of the first. Run the scenario with"
                                + " the agent from this release of Postage"));
        Snapshot end = snapshots
                .find(Mark.Kind.LAST_END, n)
                .or(() -> snapshots.find(Mark.Kind.DELIVERY_END, n))
                .orElseThrow(() -> new RunException(
                        Reason.NO_WINDOW,
                        "delivery " + n
                                + " was still running when the JVM exited. Let the scenario finish its last delivery"));
        requireRequests(exit);
        Tally window = snapshots.window(begin, end);
        requireWork(window, exit, "between the start of the first delivery and the end of the last");
        Optional<Middle> middle = new MiddleReader(snapshots, filter).of(n, end, exit);
        ByteCheck bytes = ByteCheck.of(snapshots.threads(end).values())
                .minus(ByteCheck.of(snapshots.threads(begin).values()));
        return run(exit, Optional.of(new DeliveryWindow(window, beginnings(begin), middle, Optional.of(bytes))));
    }

    Run whole() throws RunException {
        return run(exit(), Optional.empty());
    }

    private SortedMap<Long, Tally> beginnings(Snapshot begin) throws RunException {
        TreeMap<Long, Tally> beginnings = new TreeMap<>();
        for (Snapshot snapshot : counts.snapshots()) {
            Mark mark = snapshot.mark();
            if (mark.kind() == Mark.Kind.DELIVERY_END && mark.delivery() < n) {
                beginnings.put(mark.delivery(), snapshots.window(begin, snapshot));
            }
        }
        return beginnings;
    }

    private Run run(Snapshot exit, Optional<DeliveryWindow> window) throws RunException {
        Tally whole = snapshots.tally(exit);
        requireWork(whole, exit, "in the whole run");
        Peers peers = Peers.of(counts, filter, n, window.isPresent());
        ThreadActivity activity = new ThreadActivity(
                snapshots.threads(exit),
                paths(whole, window),
                handovers(exit, window.isPresent()),
                UncountedMethods.of(counts, exit, filter),
                peers,
                iterations(),
                Optional.empty());
        RunMetadata metadata = StoredMetadata.read(counts.fingerprint())
                .observing(seen -> seen.withSocketOptions(peers.socketOptions()));
        RunScope scope = new RunScope(
                metadata,
                coverage(),
                decoder.labels(),
                uncountedMetrics(),
                work,
                UncountedReach.Passes.in(counts),
                RepeatedCall.in(counts.fingerprint()));
        return new Run(n, whole, window, activity, scope, counts.live());
    }

    private Optional<LoopIterations> iterations() {
        List<Snapshot> all = counts.snapshots();
        if (counts.deliveries() > 0 || all.size() != 3) {
            return Optional.empty();
        }
        Snapshot begin = all.get(0);
        Snapshot end = all.get(1);
        try {
            return Optional.of(new LoopIterations(
                    end.mark().delivery() - begin.mark().delivery() + 1, snapshots.window(begin, end)));
        } catch (RunException _) {
            // other threads kept running while the counters were copied, which does not affect the counts of the whole
            // run
            return Optional.empty();
        }
    }

    private SortedMap<Long, Handovers> handovers(Snapshot exit, boolean hasMarks) {
        TreeMap<Long, Handovers> handovers = new TreeMap<>();
        for (Snapshot snapshot : counts.snapshots()) {
            if (hasMarks && snapshot.mark().kind() == Mark.Kind.DELIVERY_END) {
                handovers.put(snapshot.mark().delivery(), snapshot.handovers());
            }
        }
        Snapshot last = hasMarks ? snapshots.find(Mark.Kind.LAST_END, n).orElse(exit) : exit;
        handovers.put(n, last.handovers());
        return handovers;
    }

    /** Reads the call paths, and checks that they add up to the same totals as the methods. */
    private CallPaths paths(Tally whole, Optional<DeliveryWindow> window) throws RunException {
        CallPaths paths = new CallPaths(counts, filter, window.isPresent(), work.isKnown());
        if (paths.isEmpty()) {
            return paths;
        }
        requireEqual(paths.total(Mark.Kind.EXIT), whole.total());
        if (window.isPresent()) {
            Counts between = paths.total(Mark.Kind.LAST_END).minus(paths.total(Mark.Kind.FIRST_BEGIN));
            requireEqual(between, window.get().total());
        }
        return paths;
    }

    private void requireEqual(Counts byPath, Counts byMethod) throws RunException {
        boolean running = counts.service().filter(ServiceCounts::running).isPresent();
        if (!agree(byPath, byMethod, running)) {
            throw SnapshotSums.inconsistent("call paths add up to " + inWords(byPath) + ", but methods add up to "
                    + inWords(byMethod) + ". Measure again, and report it as a bug if this repeats");
        }
    }

    /** @param running whether the JVM kept counting between the copies of its paths and its methods */
    static boolean agree(Counts byPath, Counts byMethod, boolean running) {
        return running
                ? isClose(byPath.instructions(), byMethod.instructions()) && isClose(byPath.blocks(), byMethod.blocks())
                : Items.removedFrom(byPath).equals(Items.removedFrom(byMethod));
    }

    private static boolean isClose(long one, long other) {
        return Math.abs(one - other) <= other / LIVE_TOLERANCE_DIVISOR;
    }

    private static String inWords(Counts total) {
        return total.instructions() + " instructions, " + total.blocks() + " objects and " + total.bytes() + " bytes";
    }

    private Snapshot exit() throws RunException {
        List<Snapshot> all = counts.snapshots();
        if (all.isEmpty() || all.getLast().mark().kind() != Mark.Kind.EXIT) {
            throw new RunException(
                    Reason.INCONSISTENT,
                    "the counts file is incomplete: it has no snapshot of the JVM's exit. Run the scenario again");
        }
        return all.getLast();
    }

    private RunException wrongDeliveries() {
        String next = counts.deliveries() == 0
                ? "the delivery point was never called; check its class and method name"
                : "the scenario must handle exactly as many messages as its command line asks for";
        return new RunException(
                Reason.WRONG_DELIVERIES,
                "expected " + n + (n == 1 ? " delivery" : " deliveries") + " but counted " + counts.deliveries() + ": "
                        + next,
                counts.deliveries() == 0);
    }

    /** A misspelt pattern would otherwise go unnoticed next to one that matches. */
    private void requireRequests(Snapshot exit) throws RunException {
        List<String> seen = requestsAmong(exit.threads().stream().map(ThreadCounts::name));
        for (String pattern : requestsAmong(filter.globs().stream().map(Glob::pattern))) {
            if (seen.stream().noneMatch(new Glob(pattern)::matches)) {
                throw new RunException(
                        Reason.ZERO_COUNTS,
                        seen.isEmpty()
                                ? "the JVM handled no requests. The server must run in the measured JVM, on a framework that Postage supports"
                                : "no request matches \"" + pattern + "\". Use \"*\" or one of these: "
                                        + String.join(", ", seen));
            }
        }
    }

    private static List<String> requestsAmong(Stream<String> threads) {
        return threads.filter(name -> name.startsWith(ServiceCounts.THREAD_PREFIX))
                .map(name -> name.substring(ServiceCounts.THREAD_PREFIX.length()))
                .distinct()
                .sorted()
                .toList();
    }

    private void requireWork(Tally tally, Snapshot exit, String where) throws RunException {
        if (tally.total().instructions() > 0) {
            return;
        }
        String threads = filter.isStandard()
                ? "check that the agent is active in the JVM"
                : "the thread filter matches no thread that did any work. The threads of this run are "
                        + String.join(", ", snapshots.threads(exit).keySet());
        throw new RunException(
                Reason.ZERO_COUNTS,
                "no instructions were counted " + where + ": " + threads,
                exit.threads().stream()
                        .allMatch(thread -> thread.instructions() == 0 || ThreadFilter.isOutside(thread.name())));
    }

    private Coverage coverage() {
        dev.postage.agent.counts.Coverage raw = counts.coverage();
        return new Coverage(
                raw.classes(),
                raw.methods(),
                raw.hiddenCounted(),
                raw.hiddenUncounted(),
                // JaCoCo's agent is not part of the program, so no work can have moved there
                CountsDecoder.uncounted(raw.excluded().stream()
                        .filter(type -> !type.className().startsWith(JACOCO))
                        .toList()),
                CountsDecoder.uncounted(raw.failed()));
    }
}
