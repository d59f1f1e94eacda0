package dev.postage.agent.heap;

import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;

/**
 * A cheap measure of the counters of other threads. These grow when a thread starts or first runs a class, and are copied when it
 * ends. If that happened between the walk over the agent's objects and the histogram, they would count as the program's.
 */
final class CounterFootprint {
    /** Fewer pages than this are within what the report ignores as one-off objects. */
    private static final int NEGLIGIBLE_PAGES = 16;

    private int threads;
    private long pages;

    /** Measures the counters as they are now. */
    CounterFootprint() {
        for (PostageThread state : PostageThreads.all()) {
            if (state.thread != Thread.currentThread()) {
                threads++;
                addPages(state);
                PostageThread outside = state.outsideCounters;
                if (outside != null) {
                    addPages(outside);
                }
            }
        }
    }

    private void addPages(PostageThread state) {
        for (long[] page : state.counterPages) {
            pages += page == null ? 0 : 1;
        }
    }

    /** Whether the counters have changed noticeably since this was created. */
    boolean isOutdated() {
        CounterFootprint now = new CounterFootprint();
        return now.threads != threads || Math.abs(now.pages - pages) >= NEGLIGIBLE_PAGES;
    }
}
