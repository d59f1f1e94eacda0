package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageBuffers;
import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageEndedThreads;
import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.boot.PostageRequests;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.process.AllocatedBytes;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.ThreadNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The totals of threads that have ended, merged by thread name. Thread-safe.
 *
 * <p>For a virtual thread, the bytes that the JVM allocates itself are unknown, because the JVM charges them to the
 * carrier.
 */
public final class EndedThreads {
    private static final int MOST_NAMES = 10_000;
    private static final int NAMES_IN_SERVICE = 20;
    private static final int GROUPS_IN_SERVICE = 200;
    private static final String OTHERS = "(other ended threads)";

    /** Each snapshot of a delivery copies all totals, so a sixteenth of the heap becomes over half of it by the end of a run. */
    private final long mostCounters = Runtime.getRuntime().maxMemory() / 16 / Long.BYTES;

    /** How many counters the totals had when each was created. */
    private long counters;

    /** Once there are too many, the name that stands for all further threads of a pool, by that name without its numbers. */
    private final Map<String, String> pools = new LinkedHashMap<>();

    /** By thread name; guarded by {@link PostageEndedThreads#SUM}. */
    private final Map<String, ThreadSnapshot> sums = new LinkedHashMap<>();

    /**
     * Adds an ended thread's counters, or queues them for the thread that is merging at the moment. Pauses briefly
     * if that thread is far behind, but never blocks, because carriers of virtual threads call it too.
     */
    void add(PostageThread state, AllocatedBytes allocated) {
        // for a virtual thread, which its carrier ends, the VM keeps no number
        boolean known = state.thread == Thread.currentThread();
        PostageEndedThreads.add(
                state, known ? CounterSnapshot.allocated(state, allocated) : ThreadCounts.VM_BYTES_UNKNOWN);
        addWaiting();
        PostageEndedThreads.pauseIfLong();
    }

    /** Freezes the totals until {@link #release}, so that a snapshot never sees a thread both live and merged. */
    public void hold() {
        while (!PostageEndedThreads.SUM.tryAcquire()) {
            Thread.onSpinWait();
        }
    }

    /** The totals; the caller must {@linkplain #hold hold} them. */
    public List<ThreadSnapshot> sums() {
        return new ArrayList<>(sums.values());
    }

    /** Unfreezes the totals and merges the threads that have ended in the meantime. */
    public void release() {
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
            boolean grouped = PostageRequests.serving && state.reportedName == null && sums.size() >= NAMES_IN_SERVICE;
            String name = grouped ? groupName(state.thread.getName()) : nameOf(state);
            int names = sums.size();
            ThreadSnapshot sum =
                    sum(names < (grouped ? GROUPS_IN_SERVICE : MOST_NAMES) || sums.containsKey(name) ? name : OTHERS);
            sum.add(state);
            if (state.outsideCounters != null) {
                ThreadSnapshot rest = sum(sum.name.concat(ThreadNames.OUTSIDE));
                rest.add(state.outsideCounters.counterPages, ThreadCounts.VM_BYTES_UNKNOWN);
            }
            counters += sums.size() > names ? sum.size() : 0;
            PostageEndedThreads.removeFirst();
            PostageBuffers.takeBack(state);
        }
    }

    /** A real name stands for the pool, so that the same patterns select it. A thread that a snapshot has listed keeps its own. */
    private String nameOf(PostageThread state) {
        boolean listed = state.reportedName != null;
        String name = CounterSnapshot.name(state);
        boolean inStartup = PostageDeliveries.deliveries == 0 && !PostageMethodCosts.on;
        if (listed || counters < mostCounters || inStartup || sums.size() >= MOST_NAMES) {
            return name;
        }
        String first = pools.putIfAbsent(withoutNumbers(name), name);
        return first == null ? name : first;
    }

    private static String withoutNumbers(String name) {
        StringBuilder rest = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            if (!Character.isDigit(name.charAt(i))) {
                rest.append(name.charAt(i));
            } else if (i == 0 || !Character.isDigit(name.charAt(i - 1))) {
                rest.append('#');
            }
        }
        return rest.toString();
    }

    private ThreadSnapshot sum(String name) {
        ThreadSnapshot sum = sums.get(name);
        if (sum == null) {
            sum = new ThreadSnapshot(name);
            sums.put(name, sum);
        }
        return sum;
    }

    /** Replaces the decimal and hexadecimal numbers in a thread's name with {@code *}. */
    public static String groupName(String thread) {
        StringBuilder name = new StringBuilder();
        int word = 0;
        for (int i = 0; i <= thread.length(); i++) {
            if (i == thread.length() || !Character.isLetterOrDigit(thread.charAt(i))) {
                name.append(withoutNumber(thread.substring(word, i)))
                        .append(thread, i, Math.min(i + 1, thread.length()));
                word = i + 1;
            }
        }
        return thread.isEmpty() ? "(unnamed threads)" : name.toString();
    }

    private static String withoutNumber(String word) {
        boolean hexadecimal = true;
        for (int i = 0; i < word.length(); i++) {
            if (Character.isDigit(word.charAt(i))) {
                return hexadecimal ? "*" : word.substring(0, i).concat("*");
            }
            hexadecimal &= Character.digit(word.charAt(i), 16) >= 0;
        }
        return word;
    }
}
