package dev.postage.report.measure.runner;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.RunningService;
import dev.postage.report.runs.HandledRequests;
import dev.postage.report.runs.RowRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Waits until a service has done the work that its load caused, because listeners and asynchronous steps lag behind the responses.
 * It counts the agent's answers rather than seconds, so it waits longer on a busy machine. Not thread-safe.
 */
final class IdleWait {

    private static final long POLL_MS = 100;

    /** How many snapshots in a row must be the same. */
    private static final int QUIET_POLLS = 2;

    /**
     * How many snapshots in a row must be the same if more work is likely to come: five to ten seconds, which is enough
     * for a consumer to join its group.
     */
    private static final int PATIENT_POLLS = 40;

    /** A guessed handler is a timer if it runs between this many snapshots although there has been one message at most. */
    private static final int TIMER_POLLS = 6;

    /** A consumer without a row is taken to be at work if the background runs this many instructions between two snapshots. */
    private static final long BUSY_INSTRUCTIONS = 1_000_000;

    /** No service receives a message in fewer instructions. */
    private static final long LEAST_INSTRUCTIONS_PER_MESSAGE = 20;

    /**
     * What a snapshot shows.
     *
     * @param background its instructions so far
     * @param busy whether a thread is working for a request
     */
    private record State(Map<String, HandledRequests> rows, long background, boolean busy, long timeNs) {

        HandledRequests row(String name) {
            return rows.getOrDefault(name, HandledRequests.NONE);
        }

        long instructions() {
            return background
                    + rows.values().stream()
                            .mapToLong(HandledRequests::instructions)
                            .sum();
        }

        /** The rows that have changed since an earlier state. */
        Stream<String> changed(State earlier, Predicate<HandledRequests> chosen) {
            return rows.keySet().stream()
                    .filter(name -> chosen.test(row(name)) && !row(name).equals(earlier.row(name)));
        }
    }

    private final RunningService service;
    private final Path counts;
    private final Consumer<String> warnings;
    private final Set<String> timers = new HashSet<>();
    private State before;
    private long sent;

    /** False if the background never comes to rest, as with a thread that spins. */
    private boolean backgroundRests = true;

    /**
     * Takes the first snapshot, which tells the agent that the startup is over, and looks for timers.
     *
     * @throws LaunchException if the agent does not answer
     */
    IdleWait(RunningService service, Path counts, Consumer<String> warnings)
            throws LaunchException, InterruptedException {
        this.service = service;
        this.counts = counts;
        this.warnings = warnings;
        this.before = read(service.snapshot(counts, SnapshotRequest.ROWS));
        poll(0);
    }

    private static State read(RawCounts snapshot) {
        long background = snapshot.service().stream()
                .flatMap(state -> state.background().stream())
                .mapToLong(group -> group.cost().instructions())
                .sum();
        boolean busy =
                snapshot.service().filter(state -> state.busyThreads() > 0).isPresent();
        Map<String, HandledRequests> rows = HandledRequests.in(snapshot);
        rows.keySet().removeIf(HandlerRow::is);
        return new State(rows, background, busy, System.nanoTime());
    }

    /**
     * To be called after each run of the load, with its <code>{n}</code>.
     *
     * @throws LaunchException if the service never comes to rest, or if a load of several requests has not reached it
     */
    void await(long n) throws LaunchException, InterruptedException {
        sent += n;
        List<State> states = poll(n);
        State now = states.getLast();
        boolean draining = isDraining(states);
        if (n > 1 && !reachedRow(now, n) && !causedWork(states, n)) {
            throw service.failure("the load reached no endpoint or listener, and the service did no more than when it"
                    + " is idle. Check the address that the load uses, or send more messages with --at");
        }
        if (draining && n > 1) {
            warnings.accept(
                    "background threads were still busy long after the load had ended, so some of their work may be missing");
        }
        if (now.busy()) {
            warnings.accept(
                    "a request or job was still running long after the load had ended, so its work may be missing");
        }
        backgroundRests &= !draining || n > 1;
        before = now;
    }

    /**
     * The guessed handlers that keep running without a load. To be called after the last one, when no backlog can pass for a timer.
     *
     * @throws LaunchException if the agent does not answer
     */
    Set<String> timers() throws LaunchException, InterruptedException {
        if (!timers.isEmpty()) {
            timers.clear();
            poll(0);
        }
        return Set.copyOf(timers);
    }

    /** The states from the end of the previous wait until the service is at rest. */
    private List<State> poll(long n) throws LaunchException, InterruptedException {
        long startNs = System.nanoTime();
        List<State> states = new ArrayList<>(List.of(before));
        Map<String, Integer> activePolls = new HashMap<>();
        // a slow timer must not restart a patient wait again and again, so guessed handlers are timed separately
        int quiet = 0;
        int handlersQuiet = 0;
        while (quiet < (n > 0 && expectsMore(states, n) ? PATIENT_POLLS : QUIET_POLLS) || handlersQuiet < QUIET_POLLS) {
            Thread.sleep(POLL_MS);
            State last = states.getLast();
            State now = read(service.snapshot(counts, SnapshotRequest.ROWS));
            states.add(now);
            List<String> active = now.changed(last, HandledRequests::isGuessed).toList();
            active.stream()
                    .filter(name -> isTimer(activePolls.merge(name, 1, Integer::sum), requests(now, name), n))
                    .forEach(timers::add);
            quiet = now.changed(last, row -> !row.isGuessed()).findAny().isEmpty() ? quiet + 1 : 0;
            handlersQuiet = timers.containsAll(active) ? handlersQuiet + 1 : 0;
            if ((quiet == 0 || handlersQuiet == 0) && service.isOverdue(startNs)) {
                throw service.failure(
                        "the service kept handling requests after the load had ended. Stop its other clients and empty its queues, or raise the time limit");
            }
        }
        return states;
    }

    /**
     * Whether a guessed handler is a timer. After more than one message, a timer differs from a slow consumer only in
     * that it never catches up.
     */
    private static boolean isTimer(int activePolls, long calls, long n) {
        return n <= 1 ? activePolls >= TIMER_POLLS : activePolls >= 3 * PATIENT_POLLS && calls > n;
    }

    private boolean expectsMore(List<State> states, long n) {
        State now = states.getLast();
        return now.busy()
                || isDraining(states)
                || (n > 1
                        && (!reachedRow(now, n) || now.rows().keySet().stream().anyMatch(row -> lags(now, row, n))));
    }

    private boolean isDraining(List<State> states) {
        int last = states.size() - 1;
        return backgroundRests
                && last > 0
                && states.get(last).background() - states.get(last - 1).background() > BUSY_INSTRUCTIONS;
    }

    private boolean reachedRow(State now, long n) {
        return now.changed(before, _ -> true)
                .anyMatch(name -> !now.row(name).isGuessed()
                        || (!timers.contains(name) && RowRules.mayBeInStep(requests(now, name), n)));
    }

    /** Whether a row may be waiting for more messages, which can arrive long after they were sent. */
    private boolean lags(State now, String name, long n) {
        HandledRequests row = now.row(name);
        boolean listens = row.isGuessed()
                ? RowRules.mayBeInStep(row.requests(), sent)
                : row.kind() == ServiceCounts.Kind.LISTENER;
        return listens && requests(now, name) < n;
    }

    private long requests(State now, String row) {
        return now.row(row).requests() - before.row(row).requests();
    }

    /** Whether the service has done more than twice what it would have done at the pace of the second half of the wait. */
    private static boolean causedWork(List<State> states, long n) {
        State first = states.getFirst();
        State middle = states.get(states.size() / 2);
        State last = states.getLast();
        double idle = (double) (last.instructions() - middle.instructions())
                * (last.timeNs() - first.timeNs())
                / Math.max(1, last.timeNs() - middle.timeNs());
        return last.instructions() - first.instructions() > 2 * idle + n * LEAST_INSTRUCTIONS_PER_MESSAGE;
    }
}
