import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;

/**
 * Prints the processor time that starting and joining an empty thread takes in the whole process. The workloads cannot
 * measure this for a virtual thread, because they run on JDK 17 and time only one thread. Needs JDK 21 or newer.
 */
public final class ThreadStarts {
    private static final int ROUNDS = 7;

    /** Threads start in batches, so that parking and waking carriers, which has its own price, hardly counts. */
    private static final int BATCH = 100;

    public static void main(String[] arguments) throws InterruptedException {
        System.out.println("virtual\t" + medianNs(Thread.ofVirtual(), 3_000) + " ns");
        System.out.println("platform\t" + medianNs(Thread.ofPlatform(), 20) + " ns");
    }

    private static long medianNs(Thread.Builder builder, int batches) throws InterruptedException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long[] timesNs = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long startNs = system.getProcessCpuTime();
            for (int batch = 0; batch < batches; batch++) {
                runBatch(builder);
            }
            timesNs[round] = (system.getProcessCpuTime() - startNs) / batches / BATCH;
        }
        Arrays.sort(timesNs);
        return timesNs[ROUNDS / 2];
    }

    private static void runBatch(Thread.Builder builder) throws InterruptedException {
        Thread[] threads = new Thread[BATCH];
        Arrays.setAll(threads, index -> builder.start(() -> {}));
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
