package dev.postage.agent.collect.process;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Reads from {@code ThreadMXBean} how many bytes threads have allocated since they started. */
public final class AllocatedBytes {
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The bytes allocated by the current thread. */
    public long ofCurrentThread() {
        return threads.getCurrentThreadAllocatedBytes();
    }

    /** The bytes allocated by a thread; negative if the JVM does not track it, as for ended and virtual threads. */
    @SuppressWarnings("deprecation") // threadId() does not exist on 17, where getId() is the only way
    public long of(Thread thread) {
        return threads.getThreadAllocatedBytes(thread.getId());
    }

    /** The bytes allocated by each thread, in the same order. */
    public long[] of(Thread[] several) {
        long[] bytes = new long[several.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = of(several[i]);
        }
        return bytes;
    }
}
