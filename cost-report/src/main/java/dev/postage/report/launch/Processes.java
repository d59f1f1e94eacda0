package dev.postage.report.launch;

import dev.postage.report.launch.process.ChildProcess;
import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ProcessResult;
import dev.postage.report.launch.process.ServiceProcess;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Starts child processes under a {@link Cleanup}, so that they end with the command. */
public final class Processes {
    private Processes() {}

    /** A stream for output that nobody wants to see. */
    public static PrintStream discarding() {
        return new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    }

    /**
     * Runs a command until it exits or the limit passes.
     *
     * @param copy receives all of its output
     * @throws LaunchException if it cannot be started
     */
    public static ProcessResult run(Command command, PrintStream copy, Duration limit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        try (Cleanup.Held<ChildProcess> child = start(command, copy, cleanup)) {
            return child.value().await(limit);
        }
    }

    /**
     * Starts a process that {@linkplain ChildProcess#startHeld waits to be released}.
     *
     * @param copy receives all of its output
     * @throws LaunchException if it cannot be started
     */
    public static Cleanup.Held<ChildProcess> startHeld(Command command, PrintStream copy, Cleanup cleanup)
            throws LaunchException {
        return cleanup.hold(() -> start(() -> ChildProcess.startHeld(command, copy)), ChildProcess::close);
    }

    /**
     * Starts a service and waits until it is ready.
     *
     * @param name what error messages call it
     * @throws LaunchException if it cannot be started, fails, or is not ready within the limit
     */
    static ServiceProcess service(String name, Command command, Duration limit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        Cleanup.Held<ServiceProcess> service =
                cleanup.hold(() -> start(() -> ServiceProcess.start(name, command)), ServiceProcess::close);
        try {
            service.value().awaitReady(limit);
            return service.value();
        } catch (ProcessException e) {
            service.close();
            throw failure(e);
        }
    }

    /** The exception that the engine's callers expect for the failure of a process. */
    public static LaunchException failure(ProcessException cause) {
        return new LaunchException(cause.getMessage(), cause.lastLines());
    }

    @FunctionalInterface
    private interface Starter<T> {
        T start() throws ProcessException;
    }

    static Cleanup.Held<ChildProcess> start(Command command, PrintStream copy, Cleanup cleanup) throws LaunchException {
        return cleanup.hold(() -> start(() -> ChildProcess.start(command, copy)), ChildProcess::close);
    }

    private static <T> T start(Starter<T> starter) throws LaunchException {
        try {
            return starter.start();
        } catch (ProcessException e) {
            throw failure(e);
        }
    }
}
