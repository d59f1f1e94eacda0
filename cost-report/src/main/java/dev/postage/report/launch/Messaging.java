package dev.postage.report.launch;

import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ServiceProcess;
import java.time.Duration;
import java.util.SplittableRandom;

/** A running broker and the feeder that fills its queues. Thread-safe. */
public final class Messaging {
    private static final Duration FILL_LIMIT = Duration.ofMinutes(2);
    private static final Duration DELETE_LIMIT = Duration.ofSeconds(20);

    private final SplittableRandom random = new SplittableRandom();
    private final RunningBroker broker;
    private final ServiceProcess feeder;
    private final Cleanup cleanup;

    /**
     * Starts the feeder.
     *
     * @param feeder a program with <code>{broker}</code> in its arguments
     * @throws LaunchException if it fails to start
     */
    public Messaging(RunningBroker broker, Program feeder, PlainJvm jvm, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        this.broker = broker;
        this.feeder = jvm.client("the feeder", feeder.withOptions(PlainJvm.SHORT_LIVED), broker, cleanup);
        this.cleanup = cleanup;
    }

    RunningBroker broker() {
        return broker;
    }

    /**
     * Fills a new queue, passes its name to the action, and deletes the queue however the action ends.
     *
     * @throws LaunchException if the feeder or the action fails
     */
    <R> R withQueue(long messages, ScenarioLauncher.Action<String, R> action)
            throws LaunchException, InterruptedException {
        // held before it is filled, so that a partly filled queue is deleted too
        try (Cleanup.Held<String> queue = cleanup.hold(this::newQueueName, this::deleteQuietly)) {
            fill(queue.value(), messages);
            R result = action.apply(queue.value());
            delete(queue.value());
            queue.release();
            return result;
        } catch (ProcessException e) {
            throw Processes.failure(broker.causeOf(e));
        }
    }

    private synchronized String newQueueName() {
        return QueueName.of(random);
    }

    private void fill(String queue, long messages) throws ProcessException, InterruptedException {
        feeder.request("fill " + queue + " " + messages, "fill a queue with " + messages + " messages", FILL_LIMIT);
    }

    private void delete(String queue) throws ProcessException, InterruptedException {
        feeder.request("delete " + queue, "delete a queue", DELETE_LIMIT);
    }

    private void deleteQuietly(String queue) {
        try {
            delete(queue);
        } catch (ProcessException _) {
            // the run's own failure is the one to report
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
