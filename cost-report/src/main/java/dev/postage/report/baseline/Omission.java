package dev.postage.report.baseline;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Observations;
import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.runs.time.Work;

/** Something that a new measurement includes, and a stored entry does not. */
public enum Omission {
    /** The tasks that the counted methods hand to other threads. */
    HANDED_OVER_TASKS,
    /** A request's round trips whose answers an event loop reads. */
    AWAITED_ANSWERS,
    /** The price of direct buffers in the estimate of time. */
    DIRECT_BUFFERS,
    /** That a virtual thread takes less time to start than a platform thread. */
    VIRTUAL_THREADS,
    /** That the stale entries of weak maps are not retained. */
    STALE_ENTRIES,
    /** That a program may get the real date instead of the fixed one. */
    REAL_DATE,
    /** The handlers and frameworks that decide which row of a service gets which work. */
    HANDLERS;

    /** Whether this makes the entry's value unfit for a comparison with that of a new measurement. */
    public boolean affects(MetricId id, Recorded now) {
        MetricType metric = id.type();
        Observations seen = now.metadata().observations();
        return switch (this) {
            case HANDED_OVER_TASKS -> seen.followedTasks();
            case AWAITED_ANSWERS ->
                metric == MetricType.SOCKET_ROUND_TRIPS && id.of(now.figures().steady()) > 0;
            case DIRECT_BUFFERS -> metric.isTime() && now.quantity(Work.DIRECT_BUFFER_BYTE) > 0;
            case VIRTUAL_THREADS -> metric.isTime() && now.quantity(Work.VIRTUAL_THREAD_START) > 0;
            case STALE_ENTRIES -> metric.isRetained();
            case REAL_DATE -> seen.read(DateRead.Real.class);
            case HANDLERS -> !metric.isRetained();
        };
    }
}
