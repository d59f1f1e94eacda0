package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Processes;
import dev.postage.report.launch.RunningService;
import dev.postage.report.launch.ScenarioLauncher;
import dev.postage.report.launch.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service is a sleeping process, and a thread answers for its agent with scripted counts. */
final class IdleWaitTest {
    private static final PointCounts.Cost NONE = new PointCounts.Cost(0, 0, 0);
    private static final String ROW = "Shop.handle";

    private final Cleanup cleanup = new Cleanup();
    private final ScheduledExecutorService agent = Executors.newSingleThreadScheduledExecutor();
    private final List<String> warnings = new ArrayList<>();
    private final AtomicLong answered = new AtomicLong();

    @TempDir
    private Path folder;

    /** What the agent reports about a service with one row. */
    private record Answer(long requests, long background, long busyThreads) {}

    @AfterEach
    void stop() throws InterruptedException {
        agent.shutdown();
        assertThat(agent.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        cleanup.close();
    }

    @Test
    void waitsForAListenerThatPausesBeforeItsLastMessages() throws Exception {
        start(ServiceCounts.Kind.LISTENER, time -> new Answer(time < 0 ? 0 : time < 4 ? 6 : 10, 0, 0))
                .await(10);

        assertEndedSoonAfter(4);
    }

    @Test
    void doesNotWaitForMoreRequestsToAnEndpoint() throws Exception {
        start(ServiceCounts.Kind.ENDPOINT, time -> new Answer(time < 0 ? 0 : 6, 0, 0))
                .await(10);

        assertEndedSoonAfter(0);
    }

    @Test
    void waitsForAThreadThatStillWorksForARequest() throws Exception {
        start(ServiceCounts.Kind.ENDPOINT, time -> new Answer(time < 0 ? 0 : 10, 0, time < 4 ? 1 : 0))
                .await(10);

        assertEndedSoonAfter(4);
    }

    @Test
    void waitsForAConsumerThatWorksInTheBackground() throws Exception {
        start(
                        ServiceCounts.Kind.ENDPOINT,
                        time -> new Answer(time < 0 ? 0 : 10, 2_000_000 * Math.max(0, Math.min(time + 1, 4)), 0))
                .await(10);

        assertEndedSoonAfter(4);
    }

    @Test
    void aGuessedHandlerThatRunsWithoutALoadIsATimer() throws Exception {
        assertThat(start(ServiceCounts.Kind.HANDLER, time -> new Answer(answered.get(), 0, 0))
                        .timers())
                .containsExactly(ROW);
    }

    @Test
    void aGuessedHandlerThatRestsAfterItsBacklogIsNoTimer() throws Exception {
        assertThat(start(ServiceCounts.Kind.HANDLER, time -> new Answer(Math.min(answered.get(), 7), 0, 0))
                        .timers())
                .isEmpty();
    }

    /** A wait ends with two snapshots that show no change. */
    private void assertEndedSoonAfter(long lastChange) {
        assertThat(time() - 1).isBetween(lastChange, lastChange + 2);
        assertThat(warnings).isEmpty();
    }

    /** The number of snapshots since the load. A service at rest is asked three times before it. */
    private long time() {
        return answered.get() - 3;
    }

    private IdleWait start(ServiceCounts.Kind kind, LongFunction<Answer> script) throws Exception {
        Path counts = folder.resolve("counts");
        var _ = agent.scheduleWithFixedDelay(() -> answer(counts, kind, script), 0, 5, TimeUnit.MILLISECONDS);
        SortedMap<String, String> environment = new TreeMap<>(Map.of("PATH", System.getenv("PATH")));
        RunningService service = new RunningService(
                new Command(List.of("/bin/sh", "-c", "exec sleep 600"), environment, folder),
                new Load("", "up"),
                RunningService.freePort(),
                environment,
                new ScenarioLauncher(Optional.empty(), Duration.ofMinutes(1), cleanup),
                Processes.discarding());
        return new IdleWait(service, counts, warnings::add);
    }

    private void answer(Path counts, ServiceCounts.Kind kind, LongFunction<Answer> script) {
        Path request = SnapshotRequest.ROWS.file(counts);
        if (!Files.exists(request)) {
            return;
        }
        try {
            // a new file has another identity, however coarse the file system's clock is
            Path next = folder.resolve("next");
            CountsWriter.write(snapshot(kind, script.apply(time())), next);
            Files.move(next, counts, StandardCopyOption.REPLACE_EXISTING);
            answered.incrementAndGet();
            Files.delete(request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RawCounts snapshot(ServiceCounts.Kind kind, Answer answer) {
        PointCounts.Cost each = new PointCounts.Cost(1_000, 0, 0);
        long requests = answer.requests() + 2;
        PointCounts test = new PointCounts(
                "Shop",
                new MethodName("Shop", "handle", "()V"),
                requests,
                0,
                each,
                new PointCounts.Cost(1_000 * (requests - 1), 0, 0),
                each,
                each);
        ServiceCounts service = new ServiceCounts(
                0,
                1,
                true,
                answer.busyThreads(),
                List.of(new ServiceCounts.Row(kind, false, NONE, NONE)),
                List.of(new ServiceCounts.Background("consumer", new PointCounts.Cost(answer.background(), 0, 0))));
        return new RawCounts(
                new TreeMap<>(),
                0,
                new Coverage(1, 1, 0, 0, List.of(), List.of()),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                List.of(test),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(service));
    }
}
