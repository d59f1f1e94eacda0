package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageBuffers;
import dev.postage.agent.boot.PostageEndedThreads;
import dev.postage.agent.boot.PostageRequests;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.counts.ThreadCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The totals of threads that have ended, merged by thread name. Thread-safe. */
final class EndedThreads {
    private static final int MOST_NAMES = 10_000;
    private static final int NAMES_IN_SERVICE = 20;
    private static final int GROUPS_IN_SERVICE = 200;
    private static final String OTHERS = "(other ended threads)";

    /** By thread name; guarded by {@link PostageEndedThreads#SUM}. */
    private final Map<String, ThreadSnapshot> sums = new LinkedHashMap<>();

    /**
     * Adds an ended thread's counters, or queues them for the thread that is merging at the moment. Never blocks,
     * because carriers of virtual threads call it too.
     */
    void add(PostageThread state, AllocatedBytes allocated) {
        // for a virtual thread, which its carrier ends, the VM keeps no number
        boolean known = state.thread == Thread.currentThread();
        PostageEndedThreads.add(
                state, known ? CounterSnapshot.allocated(state, allocated) : ThreadCounts.VM_BYTES_UNKNOWN);
        addWaiting();
    }

    /** Freezes the totals until {@link #release}, so that a snapshot never sees a thread both live and merged. */
    void hold() {
        while (!PostageEndedThreads.SUM.tryAcquire()) {
            Thread.onSpinWait();
        }
    }

    /** The totals; the caller must {@linkplain #hold hold} them. */
    List<ThreadSnapshot> sums() {
        return new ArrayList<>(sums.values());
    }

    /** Unfreezes the totals and merges the threads that have ended in the meantime. */
    void release() {
        PostageEndedThreads.SUM.release();
        addWaiting();
    }

    /** Checks the queue again after releasing the lock, because a thread may have ended while it was held. */
    private void addWaiting() {
        boolean waiting = true;
        while (waiting && PostageEndedThreads.first() != null) {
            try {
                waiting = PostageEndedThreads.SUM.tryAcquire();
                if (waiting) {
                    addAll();
                }
            } catch (OutOfMemoryError e) {
                // whoever comes next tries again; this thread's own end must not fail
                return;
            } finally {
                PostageEndedThreads.SUM.release();
            }
        }
    }

    private void addAll() {
        for (PostageThread state = PostageEndedThreads.first(); state != null; state = PostageEndedThreads.first()) {
            // a service may start a thread with a new name for each request
            boolean grouped = PostageRequests.serving && state.name == null && sums.size() >= NAMES_IN_SERVICE;
            String name = grouped ? BackgroundCosts.groupName(state.thread.getName()) : CounterSnapshot.name(state);
            sum(sums.size() < (grouped ? GROUPS_IN_SERVICE : MOST_NAMES) || sums.containsKey(name) ? name : OTHERS)
                    .add(state);
            PostageEndedThreads.removeFirst();
            PostageBuffers.takeBack(state);
        }
    }

    private ThreadSnapshot sum(String name) {
        ThreadSnapshot sum = sums.get(name);
        if (sum == null) {
            sum = new ThreadSnapshot(name);
            sums.put(name, sum);
        }
        return sum;
    }
}
