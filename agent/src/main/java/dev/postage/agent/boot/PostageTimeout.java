package dev.postage.agent.boot;

/** One entry in a thread's {@linkplain PostageTimeouts stack of waits}. Entries are reused. */
final class PostageTimeout {
    private static final long MICROSECOND = 1_000;

    /** The enclosing wait, or null. */
    final PostageTimeout outer;

    /** The entry for the next wait inside this one; null until it is needed. */
    PostageTimeout inner;

    /** The {@code System.nanoTime} at which the wait began. */
    long start;

    /** The timeout in nanoseconds; 0 or less if the wait is not to be counted. */
    long limit;

    /** Whether the JDK has created an exception to report that the wait timed out. */
    boolean throwsTimeout;

    PostageTimeout(PostageTimeout outer) {
        this.outer = outer;
    }

    /** Whether the wait has a limit and has reached it. */
    boolean expired() {
        return limit > 0 && System.nanoTime() - start >= limit;
    }

    /** Ends the wait. If it has expired, adds its limit to a counter, rounded up to microseconds, and returns 1; otherwise 0. */
    long end(long[] counters, int microsSlot) {
        boolean expired = expired();
        if (expired) {
            counters[microsSlot] += (limit - 1) / MICROSECOND + 1;
        }
        limit = 0;
        return expired ? 1 : 0;
    }
}
