package dev.postage.agent.counts;

import java.util.List;

/**
 * All threads' counters at one mark.
 *
 * @param mark the moment
 * @param threads every thread that had run counted code by then
 * @param handovers the work that had been handed to other threads and not followed by then
 */
public record Snapshot(Mark mark, List<ThreadCounts> threads, Handovers handovers) {

    public Snapshot {
        threads = List.copyOf(threads);
    }

    /** A snapshot without any work handed to other threads. */
    public Snapshot(Mark mark, List<ThreadCounts> threads) {
        this(mark, threads, Handovers.NONE);
    }
}
