package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageInside;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.collect.process.AllocatedBytes;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.ThreadNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A copy of all threads' counters at one mark. Taking it again reuses its arrays. */
public final class CounterSnapshot {
    public Mark mark;
    private Map<PostageThread, ThreadSnapshot> live = new HashMap<>();
    private List<ThreadSnapshot> threads = List.of();

    /**
     * Copies the counters as they are now.
     *
     * @param withRequests whether a thread includes the requests that it is working for
     */
    void take(Mark at, AllocatedBytes allocated, List<ThreadSnapshot> retired, boolean withRequests) {
        mark = at;
        boolean byPath = at.kind() != Mark.Kind.DELIVERY_END;
        List<ThreadSnapshot> taken = new ArrayList<>();
        // without those that have ended since: there may be many in the course of time
        Map<PostageThread, ThreadSnapshot> living = new HashMap<>();
        for (PostageThread state : PostageThreads.all()) {
            ThreadSnapshot snapshot = live.get(state);
            if (snapshot == null) {
                snapshot = new ThreadSnapshot(name(state));
            }
            living.put(state, snapshot);
            snapshot.copy(state, allocated(state, allocated), byPath, withRequests);
            taken.add(snapshot);
            PostageThread outside = state.outsideCounters;
            if (outside != null) {
                ThreadSnapshot rest = new ThreadSnapshot(snapshot.name.concat(ThreadNames.OUTSIDE));
                rest.copy(outside.counterPages, ThreadCounts.VM_BYTES_UNKNOWN);
                taken.add(rest);
            }
            for (PostageSlice open = state.requestSlice; open != null; open = open.interrupted) {
                if (open.tree != null && (withRequests || open.isBackground())) {
                    taken.add(new ThreadSnapshot(snapshot.name));
                    taken.get(taken.size() - 1).copy(open.tree, ThreadCounts.VM_BYTES_UNKNOWN, byPath);
                }
            }
        }
        live = living;
        for (ThreadSnapshot ended : retired) {
            ThreadSnapshot snapshot = new ThreadSnapshot(ended.name);
            snapshot.copy(ended, byPath);
            taken.add(snapshot);
        }
        threads = taken;
    }

    /** The thread's name when it was first seen, so that renaming a thread does not split its counts. */
    static String name(PostageThread state) {
        if (state.reportedName == null) {
            state.reportedName = state.thread.getName();
        }
        return state.reportedName;
    }

    /** How many array elements it has, which is a measure of the work that it took. */
    long size() {
        long size = 0;
        for (ThreadSnapshot thread : threads) {
            size += thread.size();
        }
        return size;
    }

    /** The live threads, followed by the totals of ended threads. */
    public List<ThreadSnapshot> threads() {
        return threads;
    }

    /** The bytes that the JVM says the thread has allocated since counting began, less the agent's own. */
    static long allocated(PostageThread state, AllocatedBytes allocated) {
        if (PostageInside.on || state.allocatedBytesUnknown) {
            return ThreadCounts.VM_BYTES_UNKNOWN;
        }
        if (state.thread == Thread.currentThread() && !state.ended) {
            // muted: the agent's part began with -allocated() and is still open, so both cancel out
            return -state.agentBytes - state.bytesBeforeCounting;
        }
        long bytes = allocated.of(state.thread);
        if (state.ended) {
            return state.bytesAtEnd;
        }
        return bytes < 0 ? ThreadCounts.VM_BYTES_UNKNOWN : bytes - state.agentBytes - state.bytesBeforeCounting;
    }
}
