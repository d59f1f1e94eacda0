package dev.postage.report.launch;

import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ServiceProcess;
import java.time.Duration;
import java.util.SplittableRandom;

/** Fills and deletes queues through the feeder program of the configuration. Thread-safe. */
public final class QueueFeeder {
    private static final Duration FILL_LIMIT = Duration.ofMinutes(2);
    private static final Duration DELETE_LIMIT = Duration.ofSeconds(20);

    private final ServiceProcess feeder;
    private final SplittableRandom random = new SplittableRandom();

    public QueueFeeder(ServiceProcess feeder) {
        this.feeder = feeder;
    }

    /** A name that no queue has had. */
    public synchronized String newQueueName() {
        return QueueName.of(random);
    }

    /**
     * Creates a queue and publishes messages to it.
     *
     * @throws ProcessException if the feeder fails
     */
    public void fill(String queue, long messages) throws ProcessException, InterruptedException {
        feeder.request("fill " + queue + " " + messages, "fill a queue with " + messages + " messages", FILL_LIMIT);
    }

    /**
     * Deletes a queue.
     *
     * @throws ProcessException if the feeder fails
     */
    public void delete(String queue) throws ProcessException, InterruptedException {
        feeder.request("delete " + queue, "delete a queue", DELETE_LIMIT);
    }

    /** Tries to delete the queue of a run that failed. */
    public void deleteQuietly(String queue) {
        try {
            delete(queue);
        } catch (ProcessException failed) {
            // the run's own failure is the one to report
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
