package dev.postage.report.launch.process;

import dev.postage.report.files.SecretMask;
import dev.postage.report.launch.process.LineQueue.Line;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A helper process, such as a broker or a feeder, that speaks a line protocol on its standard streams. It first prints
 * {@code ready}, then answers each request with {@code ok}, and exits on {@code stop} or at the end of its input. In
 * place of either answer it may print {@code failed} and a sentence. Other lines are only kept for error messages.
 * Thread-safe; requests are sent one at a time.
 */
public final class ServiceProcess implements AutoCloseable {
    private static final long DYING_MS = 500;
    private static final Path SHELL = Path.of("/bin/sh");
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private final String name;
    private final String marker;
    private final SecretMask mask;
    private final ProcessTree tree;
    private final LineQueue lines = new LineQueue();
    private final OutputPump output;
    private String greeting = "";

    /** How many answers are outstanding, starting with {@code ready}. */
    private int outstanding = 1;

    @SuppressWarnings("FutureReturnValueIgnored") // closing the queue cannot fail
    private ServiceProcess(String name, String marker, SecretMask mask, ProcessTree tree) {
        this.name = name;
        this.marker = marker;
        this.mask = mask;
        this.tree = tree;
        this.output = OutputPump.start(tree.process().getInputStream(), lines, mask, lines::close);
        // the output does not end while a process that it left behind keeps the pipe open
        tree.process().onExit().thenRunAsync(lines::close, OutputPump.AFTER_DRAINING);
    }

    /**
     * Starts a service. Call {@link #awaitReady} next.
     *
     * @param name what error messages call it
     * @throws ProcessException if it cannot be started
     */
    public static ServiceProcess start(String name, Command command) throws ProcessException {
        return new ServiceProcess(name, "", command.mask(), ProcessTree.start(shielded(command), /* watched= */ false));
    }

    /**
     * Starts a service that runs a user's code, which may print anything and may hang. Unlike other services, it dies with this
     * process.
     *
     * @param marker starts each line of the protocol
     * @throws ProcessException if it cannot be started
     */
    public static ServiceProcess startMarked(String name, String marker, Command command) throws ProcessException {
        return new ServiceProcess(name, marker, command.mask(), ProcessTree.start(command, /* watched= */ true));
    }

    /**
     * Waits for the line {@code ready}, and ends the service if that does not come.
     *
     * @throws ProcessException if it reports a failure, exits, or is not ready within the limit
     */
    public void awaitReady(Duration limit) throws ProcessException, InterruptedException {
        try {
            greeting = answer("ready", "become ready", limit);
        } catch (ProcessException | InterruptedException e) {
            // a service that is not ready would not read the request to stop
            tree.end();
            throw e;
        }
    }

    /**
     * Makes the service ignore Ctrl-C, which reaches every process of the terminal, because it must stay alive until
     * its queues are deleted. That is impossible on Windows: there the service exits at once, and queues on an external
     * broker are left behind.
     */
    private static Command shielded(Command command) {
        if (!SHELL.isAbsolute() || !Files.isExecutable(SHELL)) {
            return command;
        }
        List<String> words = new ArrayList<>(List.of(SHELL.toString(), "-c", "trap '' INT HUP; exec \"$@\"", "sh"));
        words.addAll(command.words());
        return new Command(words, command.environment(), command.directory(), command.input(), command.mask());
    }

    /** The text after {@code ready}; for a broker, its address. */
    public String greeting() {
        return greeting;
    }

    /**
     * Sends a request and waits for its answer.
     *
     * @param request one line
     * @param purpose what it is for, to complete "while it was asked to"
     * @return what followed the word {@code ok}
     * @throws ProcessException if the service refuses, ends, or does not answer in time
     */
    public synchronized String request(String request, String purpose, Duration limit)
            throws ProcessException, InterruptedException {
        outstanding++;
        try {
            OutputStream input = tree.process().getOutputStream();
            input.write((request + "\n").getBytes(StandardCharsets.UTF_8));
            input.flush();
        } catch (IOException _) {
            throw ended(purpose);
        }
        return answer("ok", purpose, limit);
    }

    private String answer(String wanted, String purpose, Duration limit) throws ProcessException, InterruptedException {
        long startNs = System.nanoTime();
        while (true) {
            Duration left = limit.minusNanos(System.nanoTime() - startNs);
            Optional<Line> line = left.isNegative() ? Optional.empty() : lines.next(left);
            if (line.isEmpty()) {
                throw new ProcessException(
                        name + " did not " + purpose + " within " + TimeLimit.seconds(limit)
                                + ". See its output, or raise the time limit",
                        output.linesSoFar());
            }
            if (!(line.get() instanceof Line.Text text)) {
                throw ended(purpose);
            }
            String reply = text.text().startsWith(marker) ? text.text().substring(marker.length()) : "";
            boolean done = reply.equals(wanted) || reply.startsWith(wanted + " ");
            // skip the late answer to an earlier request that timed out
            if ((done || reply.startsWith("failed")) && --outstanding > 0) {
                continue;
            }
            if (done) {
                return reply.substring(wanted.length()).strip();
            }
            if (reply.startsWith("failed")) {
                String reason = mask.apply(reply.substring("failed".length()).strip());
                throw new ProcessException(name + " could not " + purpose + ". See its output", List.of(reason));
            }
        }
    }

    private ProcessException ended(String purpose) throws InterruptedException {
        Process process = tree.process();
        boolean exited = process.waitFor(1, TimeUnit.SECONDS);
        if (exited) {
            // Ctrl-C may come before the shell has shielded it
            TerminalSignal.await(process.exitValue());
        }
        String how = exited ? " exited with code " + process.exitValue() : " closed its output";
        return new ProcessException(
                name + how + " before it could " + purpose + ". See its output", output.lastLines());
    }

    /** Why the service has exited; empty while it runs. Waits half a second for one that is about to exit. */
    public Optional<ProcessException> failure() throws InterruptedException {
        Process process = tree.process();
        return !process.waitFor(DYING_MS, TimeUnit.MILLISECONDS)
                ? Optional.empty()
                : Optional.of(new ProcessException(
                        name + " exited with code " + process.exitValue() + " in the middle of a run. See its output",
                        output.lastLines()));
    }

    /** Asks the service to stop, and kills it and its descendants if it has not done so after 30 seconds. */
    @Override
    public void close() {

        tree.findDescendants();
        try (OutputStream input = tree.process().getOutputStream()) {
            input.write("stop\n".getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // it has already exited; its descendants are ended below
        }
        try {
            tree.process().waitFor(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        tree.end();
    }

    /** Ends the service and its descendants at once. */
    public void kill() {
        tree.findDescendants();
        tree.end();
    }
}
