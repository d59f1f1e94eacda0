package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageBuffers;
import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.collect.process.AllocatedBytes;
import dev.postage.agent.counts.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes a snapshot of the counters at each mark and keeps those that the counts file will hold. Thread-safe. */
public final class SnapshotRecorder {
    /**
     * Without a planned number of deliveries any may be the last, so each needs a snapshot. A JVM that counts them separately has no use for
     * those marks, and gives them up after copying this many counters, which takes about a tenth of a second.
     */
    private static final long UNPLANNED_COUNTERS = 20_000_000;

    private final AllocatedBytes allocated;
    private final List<CounterSnapshot> kept = new ArrayList<>();
    private final CounterSnapshot last = new CounterSnapshot();
    private final CounterSnapshot firstIteration = new CounterSnapshot();
    private final CounterSnapshot lastIteration = new CounterSnapshot();
    public final EndedThreads ended = new EndedThreads();
    private Optional<RequestThreads> requests = Optional.empty();
    private boolean rowsAsThreads;
    private long copied;
    private SnapshotSchedule plan = new SnapshotSchedule(0);

    /** Whether call paths are wanted only as far as they run from the first delivery to the last. */
    public final boolean pathsOfDeliveries;

    public SnapshotRecorder(AllocatedBytes allocated) {
        this(allocated, false);
    }

    /** @param pathsOfDeliveries whether call paths are wanted only as far as they run from the first delivery to the last */
    public SnapshotRecorder(AllocatedBytes allocated, boolean pathsOfDeliveries) {
        this.pathsOfDeliveries = pathsOfDeliveries;
        this.allocated = allocated;
    }

    /** Takes snapshots and discards them, so that the classes involved are loaded and linked before counting begins. */
    public static void tryOut(AllocatedBytes allocated) {
        SnapshotRecorder trial = new SnapshotRecorder(allocated);
        trial.mark(Mark.Kind.FIRST_BEGIN.code(), 1);
        trial.mark(Mark.Kind.DELIVERY_END.code(), 1);
        trial.ends(PostageThreads.current());
        trial.finish();
        // the thread continues after all
        PostageBuffers.lend(PostageThreads.current());
    }

    /**
     * Takes a snapshot, and tells the counters after which delivery the next one is due.
     *
     * @param kind 1 before the first delivery, 2 after a delivery
     * @param delivery the delivery, from 1
     */
    public synchronized void mark(int kind, long delivery) {
        if (kind == Mark.Kind.FIRST_BEGIN.code()) {
            plan = new SnapshotSchedule(PostageDeliveries.expected);
            keep(new Mark(Mark.Kind.FIRST_BEGIN, delivery));
            PostageDeliveries.expected = plan.next(0);
            return;
        }
        // a copy of all paths takes long, and those of fewer deliveries than planned are of no use
        if (!pathsOfDeliveries || delivery >= plan.deliveries()) {
            take(last, new Mark(Mark.Kind.LAST_END, delivery));
        }
        if (plan.keeps(delivery)) {
            keep(new Mark(Mark.Kind.DELIVERY_END, delivery));
        }
        PostageDeliveries.expected = plan.next(delivery);
        copied += PostageDeliveries.separateRows && plan.deliveries() == 0 ? last.size() : 0;
        if (copied > UNPLANNED_COUNTERS) {
            PostageDeliveries.takesSnapshots = false;
            forget();
        }
    }

    /**
     * Takes a snapshot after an iteration of what may be the message loop. A first one replaces both earlier ones.
     *
     * @param iteration counted from 1
     */
    public synchronized void snapshotIteration(boolean first, long iteration) {
        if (first) {
            forgetIterations();
            take(firstIteration, new Mark(Mark.Kind.FIRST_BEGIN, iteration + 1));
        } else if (firstIteration.mark != null) {
            take(lastIteration, new Mark(Mark.Kind.LAST_END, iteration));
        }
    }

    /** Drops the snapshots of iterations. */
    public synchronized void forgetIterations() {
        firstIteration.mark = null;
        lastIteration.mark = null;
    }

    /** Makes snapshots include the work of requests; to be called before counting begins. */
    public synchronized RequestThreads withRequests(boolean asThreads) {
        rowsAsThreads = asThreads;
        requests = Optional.of(new RequestThreads());
        return requests.get();
    }

    /** Drops the snapshots so far, to make room for those of another test. */
    public synchronized void forget() {
        kept.clear();
        last.mark = null;
    }

    private void keep(Mark mark) {
        CounterSnapshot copy = new CounterSnapshot();
        take(copy, mark);
        kept.add(copy);
    }

    private void take(CounterSnapshot copy, Mark mark) {
        List<ThreadSnapshot> ofRequests = requests.isPresent() ? requests.get().sums() : List.of();
        try {
            ended.hold();
            List<ThreadSnapshot> sums = ended.sums();
            sums.addAll(ofRequests);
            copy.take(mark, allocated, sums, !rowsAsThreads);
        } finally {
            ended.release();
        }
    }

    /** A thread ends, or has ended: its counters are final. */
    public void ends(PostageThread state) {
        ended.add(state, allocated);
    }

    /**
     * All snapshots in chronological order, ending with that of the last delivery and a new one for the exit. If there
     * was no delivery, those of the iterations take their place.
     */
    public synchronized List<CounterSnapshot> finish() {
        List<CounterSnapshot> copies = new ArrayList<>(kept);
        if (last.mark != null) {
            copies.add(last);
        }
        if (copies.isEmpty() && lastIteration.mark != null) {
            copies.add(firstIteration);
            copies.add(lastIteration);
        }
        CounterSnapshot end = new CounterSnapshot();
        take(end, new Mark(Mark.Kind.EXIT, 0));
        copies.add(end);
        return copies;
    }
}
