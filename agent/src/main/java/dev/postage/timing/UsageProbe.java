package dev.postage.timing;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/**
 * A Java agent that writes down, when the JVM exits, how much time and memory the program's threads have used.
 *
 * <p>It changes no class and runs nothing on the program's threads, so the JIT compiles the program as it would without
 * it. It uses arrays instead of collections, whose type profiles it would share with the program. Only this class file
 * is copied into the agent's jar, so it must have no nested class.
 */
@SuppressWarnings("deprecation") // threadId() does not exist on 17, where getId() is the only way
public final class UsageProbe implements Runnable {
    /** The JVM forgets a thread that has ended, so up to this much of its processor time is missed. */
    private static final long PERIOD_NS = 10_000_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Thread watcher = new Thread(this, "postage-watcher");
    private final Thread writer = new Thread(this, "postage-writer");
    private final long mainId = Thread.currentThread().getId();
    private final long startNs = System.nanoTime();
    private final String file;

    // the last reading of each live thread, sorted by ID
    private long[] ids = {};
    private long[] timesNs = {};
    private long[] bytes = {};

    private long endedNs;
    private long endedBytes;
    private long mainNs;

    private UsageProbe(String file) {
        this.file = file;
    }

    /** Starts watching the threads. Their totals go to this file. */
    public static void premain(String file) {
        UsageProbe probe = new UsageProbe(file);
        probe.watcher.setDaemon(true);
        probe.watcher.start();
        Runtime.getRuntime().addShutdownHook(probe.writer);
    }

    @Override
    public void run() {
        if (Thread.currentThread().equals(writer)) {
            write();
            return;
        }
        while (true) {
            // a program may interrupt every thread, and an interrupted one does not park
            Thread.interrupted();
            LockSupport.parkNanos(PERIOD_NS);
            read();
        }
    }

    private synchronized void read() {
        long[] live = threads.getAllThreadIds();
        Arrays.sort(live);
        long[] liveNs = threads.getThreadCpuTime(live);
        long[] liveBytes = threads.getThreadAllocatedBytes(live);
        for (int i = 0; i < ids.length; i++) {
            int now = Arrays.binarySearch(live, ids[i]);
            if (now < 0) {
                endedNs += Math.max(0, timesNs[i]);
                endedBytes += Math.max(0, bytes[i]);
            } else {
                // a thread that is just ending reads as -1
                liveNs[now] = Math.max(liveNs[now], timesNs[i]);
                liveBytes[now] = Math.max(liveBytes[now], bytes[i]);
            }
            mainNs = ids[i] == mainId ? timesNs[i] : mainNs;
        }
        ids = live;
        timesNs = liveNs;
        bytes = liveBytes;
    }

    /** The order is that in which {@code Usage} reads. */
    private synchronized void write() {
        long elapsedNs = System.nanoTime() - startNs;
        read();
        long allBytes = bytesOfAllThreads();
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        try (DataOutputStream out = new DataOutputStream(new FileOutputStream(file))) {
            out.writeLong(elapsedNs);
            out.writeLong(endedNs + sum(timesNs) - own(timesNs) - countedTwiceNs());
            out.writeLong(((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime());
            out.writeLong(compiler == null ? 0 : compiler.getTotalCompilationTime() * 1_000_000);
            out.writeLong((allBytes < 0 ? endedBytes + sum(bytes) : allBytes) - own(bytes));
            out.writeBoolean(allBytes >= 0);
            out.writeLong(threads.getTotalStartedThreadCount() - ids.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Includes the threads that have ended; -1 on the first builds of JDK 17, which lack the method. */
    private long bytesOfAllThreads() {
        try {
            return (Long)
                    ThreadMXBean.class.getMethod("getTotalThreadAllocatedBytes").invoke(threads);
        } catch (ReflectiveOperationException e) {
            return -1;
        }
    }

    /** After {@code main} has returned, its native thread continues under another name, with the same clock. */
    private long countedTwiceNs() {
        for (ThreadInfo thread : threads.getThreadInfo(ids)) {
            if (thread != null && thread.getThreadName().equals("DestroyJavaVM")) {
                return mainNs;
            }
        }
        return 0;
    }

    private long own(long[] readings) {
        int index = Arrays.binarySearch(ids, watcher.getId());
        return index < 0 ? 0 : readings[index];
    }

    private static long sum(long[] readings) {
        long sum = 0;
        for (long reading : readings) {
            sum += Math.max(0, reading);
        }
        return sum;
    }
}
