package dev.postage.report.bench;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Processes;
import dev.postage.report.launch.RunningBroker;
import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ServiceProcess;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Makes single throughput runs with a running broker, feeder and consumer. Not thread-safe. */
final class Testbed {
    /** The programs give up much earlier if they make no progress. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(20);

    private static final Duration SHORT_LIMIT = Duration.ofMinutes(2);

    private final ServiceProcess consumer;
    private final ServiceProcess feeder;
    private final RunningBroker broker;
    private final ObjectMapper json = new ObjectMapper();
    private final SplittableRandom random = new SplittableRandom();

    /**
     * @param consumer receives the messages and times them
     * @param feeder publishes them
     */
    public Testbed(ServiceProcess consumer, ServiceProcess feeder, RunningBroker broker) {
        this.consumer = consumer;
        this.feeder = feeder;
        this.broker = broker;
    }

    /**
     * Asks the consumer which scenarios it can run.
     *
     * @throws LaunchException if the consumer does not reach the broker
     */
    public Capabilities capabilities() throws LaunchException, InterruptedException {
        return read(request(consumer, "offer", "inspect the broker", SHORT_LIMIT), Capabilities.class);
    }

    /**
     * One run.
     *
     * @param messages the total number
     * @param head how many wait in the queue before the consumer begins
     * @param most how many may wait there at any time
     */
    record Plan(String queue, String loop, int prefetch, long messages, long head, long most) {}

    /**
     * How one run went.
     *
     * @param headNs how long prefilling the queue took
     * @param run the consumer's reply
     * @param feed the feeder's reply
     */
    record Outcome(long headNs, Replies.Run run, Replies.Feed feed) {}

    /** Sends messages through a new queue, which is deleted afterwards. */
    Outcome run(Plan plan) throws LaunchException, InterruptedException {
        String queue = newQueue();
        long startNs = System.nanoTime();
        request(
                feeder,
                "feed %s %s %d %d %d".formatted(queue, plan.queue(), plan.messages(), plan.head(), plan.most()),
                "publish the initial backlog",
                RUN_LIMIT);
        long headNs = System.nanoTime() - startNs;
        String run = request(
                consumer,
                "run %s %s %d %d".formatted(plan.loop(), queue, plan.prefetch(), plan.messages()),
                "consume " + plan.messages() + " messages",
                RUN_LIMIT);
        return new Outcome(headNs, read(run, Replies.Run.class), read(end(queue), Replies.Feed.class));
    }

    /** Measures the latency of messages that are sent at a fixed rate. */
    Delay delay(Plan plan, long perSecond) throws LaunchException, InterruptedException {
        String queue = newQueue();
        long intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        String start = request(
                feeder,
                "pace %s %s %d %d".formatted(queue, plan.queue(), plan.messages(), intervalNs),
                "publish at a fixed rate",
                SHORT_LIMIT);
        String answer = request(
                consumer,
                "delay %s %s %d %d %s %d"
                        .formatted(plan.loop(), queue, plan.prefetch(), plan.messages(), start, intervalNs),
                "consume " + plan.messages() + " messages",
                RUN_LIMIT);
        end(queue);
        Replies.Delays delays = read(answer, Replies.Delays.class);
        return new Delay(perSecond, delays.messages(), delays.p50Ns(), delays.p99Ns(), delays.p999Ns(), delays.maxNs());
    }

    /** A queue that is left after a failure is deleted by the feeder when it ends. */
    private String end(String queue) throws LaunchException, InterruptedException {
        return request(feeder, "end " + queue, "delete a queue", SHORT_LIMIT);
    }

    private String newQueue() {
        return "postage-bench-" + Long.toHexString(random.nextLong());
    }

    private String request(ServiceProcess service, String request, String purpose, Duration limit)
            throws LaunchException, InterruptedException {
        try {
            return service.request(request, purpose, limit);
        } catch (ProcessException e) {
            throw Processes.failure(broker.causeOf(e));
        }
    }

    private <T> T read(String answer, Class<T> type) throws LaunchException {
        try {
            return json.readValue(answer, type);
        } catch (JacksonException _) {
            throw new LaunchException("'" + answer + "' is not valid JSON for " + type.getSimpleName()
                    + ". Use the benchmark programs from this release of Postage");
        }
    }
}
