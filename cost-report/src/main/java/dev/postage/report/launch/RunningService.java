package dev.postage.report.launch;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.launch.process.ChildProcess;
import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.ProcessResult;
import dev.postage.report.launch.process.TimeLimit;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** A user's service, and the load that is sent to it. Closing it ends its process. Not thread-safe. */
public final class RunningService implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);

    /** A client notices that its server has died a moment before the process is gone. */
    private static final Duration DYING = Duration.ofSeconds(2);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private final ScenarioLauncher launcher;
    private final Map<String, String> environment;
    private final PrintStream copy;
    private final Load load;
    private final Readiness readiness;
    private final Set<Integer> ports = new HashSet<>();
    private final Command command;
    private final Cleanup.Held<ChildProcess> process;

    /**
     * Starts the process. Call {@link #awaitReady} next.
     *
     * @param port what <code>{port}</code> stands for
     * @param environment this process's environment, all of which the load gets
     * @param copy receives all output of the service and the load
     * @throws LaunchException if it cannot be started, or if its port is in use
     */
    public RunningService(
            Command service,
            Load planned,
            int port,
            Map<String, String> environment,
            ScenarioLauncher launcher,
            PrintStream copy)
            throws LaunchException {
        this.launcher = launcher;
        this.environment = environment;
        this.copy = copy;
        load = planned.filled(port, environment);
        readiness = Readiness.parse(load.ready());
        ports.add(port);
        ports.addAll(Addresses.portsIn(load.command() + "\n" + load.ready()));
        if (readiness instanceof Readiness.Port awaited) {
            ports.add(awaited.number());
        }
        // either process may print what it got from the other
        command = service.hiding(CommandSecrets.in(
                        String.join("\n", load.command(), load.ready(), planned.ready()),
                        environment,
                        service.directory()))
                .showing(ports.stream().map(String::valueOf).toList());
        readiness.requireVacant();
        process = Processes.start(command, readiness.watching(copy), launcher.cleanup());
    }

    /**
     * A port that nothing listens on.
     *
     * @throws LaunchException if there is none
     */
    public static int freePort() throws LaunchException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new LaunchException("cannot find a free port for the service: " + e.getMessage());
        }
    }

    /**
     * Waits until the service is ready.
     *
     * @throws LaunchException if it exits, or is not ready within the time limit
     */
    public void awaitReady() throws LaunchException, InterruptedException {
        long startNs = System.nanoTime();
        for (Optional<String> obstacle = readiness.obstacle(); obstacle.isPresent(); obstacle = readiness.obstacle()) {
            if (process.value().exitsWithin(POLL)) {
                throw exited("before it was ready", true);
            }
            if (isOverdue(startNs)) {
                throw failure("the service was not ready within " + TimeLimit.seconds(launcher.limit()) + ": "
                        + obstacle.get() + ". Check --ready ('ready' in postage.yaml), or raise the time limit");
            }
        }
    }

    /**
     * Runs the load command once.
     *
     * @throws LaunchException if it fails or times out, or if the service exits
     */
    public void load(long n, OptionalLong size) throws LaunchException, InterruptedException {
        // a command from a variable could not be checked earlier
        if (size.isPresent() && !load.takesSize()) {
            throw new LaunchException("the load command must contain {size} if the scenario has sizes");
        }
        Command shell = new Command(
                load.words(n, size), new TreeMap<>(environment), command.directory(), Optional.empty(), command.mask());
        long startNs = System.nanoTime();
        try (Cleanup.Held<ChildProcess> running = Processes.start(shell, copy, launcher.cleanup())) {
            while (!running.value().exitsWithin(POLL) && !isOverdue(startNs)) {
                requireAlive(Duration.ZERO);
            }
            ProcessResult result = running.value().await(Duration.ZERO);
            if (!result.succeeded()) {
                requireAlive(DYING);
                String sized = size.isPresent() ? " and size = " + size.getAsLong() : "";
                throw new LaunchException(
                        "the load command with n = " + n + sized + reason(result), result.lastLines());
            }
        }
    }

    private String reason(ProcessResult result) {
        if (result.timedOut()) {
            return TimeLimit.EXCEEDED + TimeLimit.seconds(launcher.limit())
                    + " and was killed. Check that it stops after {n} requests, or raise the time limit";
        }
        return " failed with exit code " + result.exitCode().orElseThrow()
                + (result.lastLines().isEmpty() ? "" : ": " + FailureReason.of(result.lastLines()))
                + ". To see the service's log, add --show-output";
    }

    /**
     * Has the agent write its counts, and reads them.
     *
     * @throws LaunchException if the service has exited, or does not answer within the time limit
     */
    public RawCounts snapshot(Path counts, SnapshotRequest request) throws LaunchException, InterruptedException {
        try {
            return new LiveCountsFile(counts).snapshot(request, launcher.limit(), process.value()::isAlive);
        } catch (IOException e) {
            requireAlive(DYING);
            throw failure("the service's counts could not be read: "
                    + FailureReason.ofAgent(process.value().linesSoFar()).orElse(e.getMessage()));
        }
    }

    /** Whether a step that began at this {@link System#nanoTime} has exceeded the time limit. */
    public boolean isOverdue(long startNs) {
        return System.nanoTime() - startNs > launcher.limit().toNanos();
    }

    /** An exception that comes with the last lines of the service's output. */
    public LaunchException failure(String sentence) {
        return new LaunchException(sentence, process.value().linesSoFar());
    }

    private void requireAlive(Duration wait) throws LaunchException, InterruptedException {
        if (process.value().exitsWithin(wait)) {
            throw exited("while it was being measured", false);
        }
    }

    private LaunchException exited(String when, boolean mayLackInput) throws InterruptedException {
        ProcessResult result = process.value().await(Duration.ZERO);
        List<String> lines = result.lastLines();
        String advice = FlagConflictHint.of(command, lines).orElse(mayLackInput ? InputHint.of(command, lines) : "");
        return new LaunchException(
                "the service exited with code " + result.exitCode().orElseThrow() + " " + when
                        + (lines.isEmpty() ? "" : ": " + FailureReason.of(lines))
                        + advice,
                lines);
    }

    /** Gives the service time to shut down, so that it can leave its consumer group and the agent can save its class cache. */
    public void stop() throws InterruptedException {
        process.value().stop(STOP_LIMIT);
    }

    /** The ports at which it is expected. */
    Set<Integer> ports() {
        return Set.copyOf(ports);
    }

    /** The process that was started. */
    ProcessHandle handle() {
        return process.value().handle();
    }

    /** Whether the service's process has exited with code 0. */
    boolean hasSucceeded() throws InterruptedException {
        return !process.value().isAlive()
                && process.value().await(Duration.ZERO).succeeded();
    }

    /** Like {@link #stop}, for a script, which may pass no signal on to its JVM, and may tidy up after it. */
    void stopThrough(ProcessHandle jvm) throws InterruptedException {
        jvm.destroy();
        long startNs = System.nanoTime();
        // a zombie is alive, but has no command
        while (jvm.info().command().isPresent() && System.nanoTime() - startNs < STOP_LIMIT.toNanos()) {
            Thread.sleep(POLL.toMillis());
        }
        process.value().await(DYING);
    }

    @Override
    public void close() {
        process.close();
    }
}
