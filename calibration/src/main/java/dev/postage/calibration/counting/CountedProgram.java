package dev.postage.calibration.counting;

import dev.postage.calibration.catalog.Catalog;
import dev.postage.calibration.workload.Workload;
import java.util.concurrent.FutureTask;

/**
 * The program of the measured JVM. It runs each workload on one thread for {@link #MESSAGES} messages and on another for twice as
 * many, so the difference between the two threads is the steady cost of {@link #MESSAGES} messages.
 */
public final class CountedProgram {
    static final int MESSAGES = 4 * Workload.MESSAGES;

    /** More than the 127 calls after which the JDK specialises a method handle. */
    private static final int WARM_UP_MESSAGES = 10 * Workload.MESSAGES;

    /** The frames below a workload under JMH. An exception must capture as many here as it does there. */
    private static final int HARNESS_FRAMES = 15;

    private CountedProgram() {}

    /** Takes the names of the workloads. */
    public static void main(String[] names) throws Exception {
        for (String name : names) {
            try (Workload workload = Catalog.named(name).setUp().call()) {
                runOnThread(threadName(name, 0), workload, WARM_UP_MESSAGES);
                runOnThread(threadName(name, 1), workload, MESSAGES);
                runOnThread(threadName(name, 2), workload, 2 * MESSAGES);
            }
        }
    }

    /** The name of the thread that handles the given multiple of {@link #MESSAGES}, or the warm-up if that is 0. */
    static String threadName(String workload, int multiple) {
        return workload + "/" + multiple;
    }

    private static void runOnThread(String name, Workload workload, int messages) throws Exception {
        FutureTask<Long> task = new FutureTask<>(() -> run(workload, messages));
        Thread thread = new Thread(task, name);
        thread.start();
        thread.join();
        task.get();
    }

    private static long run(Workload workload, int messages) throws Exception {
        if (new Throwable().getStackTrace().length < HARNESS_FRAMES) {
            return run(workload, messages);
        }
        long sum = 0;
        for (int i = 0; i < messages; i++) {
            sum += workload.handle(i & (Workload.MESSAGES - 1));
        }
        return sum;
    }
}
