package dev.postage.report.process;

import dev.postage.report.process.LineReader.Line;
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
    private final ProcessTree tree;
    private final LineReader lines;
    private String greeting = "";

    /** How many answers are to come; the first one is that it is ready. */
    private int owed = 1;

    private ServiceProcess(String name, ProcessTree tree) {
        this.name = name;
        this.tree = tree;
        this.lines = LineReader.of(tree.process().getInputStream());
    }

    /**
     * Starts a service. Call {@link #awaitReady} next.
     *
     * @param name what error messages call it
     * @throws ProcessException if it cannot be started
     */
    public static ServiceProcess start(String name, Command command) throws ProcessException {
        return new ServiceProcess(name, ProcessTree.start(shielded(command), OrphanKiller.none()));
    }

    /**
     * Waits for the line {@code ready}, and ends the service if that does not come.
     *
     * @throws ProcessException if it reports a failure, exits, or is not ready within the limit
     */
    public void awaitReady(Duration limit) throws ProcessException, InterruptedException {
        try {
            greeting = answer("ready", "get ready", limit);
        } catch (ProcessException | InterruptedException e) {
            // a service that is not ready would not read the request to stop
            tree.end();
            throw e;
        }
    }

    /**
     * Ctrl-C reaches every process of the terminal: a service must outlive it until its queues are deleted, and is ended
     * through its input then. Windows has no way to keep it from a process that is started from Java: there the service ends
     * at once, and queues in a broker of another party stay.
     */
    private static Command shielded(Command command) {
        if (!Files.isExecutable(SHELL)) {
            return command;
        }
        List<String> words = new ArrayList<>(List.of(SHELL.toString(), "-c", "trap '' INT HUP; exec \"$@\"", "sh"));
        words.addAll(command.words());
        return new Command(words, command.environment(), command.directory(), command.input());
    }

    /** What followed the word {@code ready}; a broker's address. */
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
        owed++;
        try {
            OutputStream input = tree.process().getOutputStream();
            input.write((request + "\n").getBytes(StandardCharsets.UTF_8));
            input.flush();
        } catch (IOException e) {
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
                                + ": look at its last lines, or give it more time",
                        lines.last());
            }
            if (!(line.get() instanceof Line.Text text)) {
                throw ended(purpose);
            }
            boolean done = text.text().equals(wanted) || text.text().startsWith(wanted + " ");
            // the answer to an order that nobody waits for any more comes before this one's
            if ((done || text.text().startsWith("failed")) && --owed > 0) {
                continue;
            }
            if (done) {
                return text.text().substring(wanted.length()).strip();
            }
            if (text.text().startsWith("failed")) {
                throw new ProcessException(name + " could not " + purpose + ": "
                        + text.text().substring("failed".length()).strip());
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
        String how = exited ? " ended with exit code " + process.exitValue() : " closed its output";
        return new ProcessException(
                name + how + " while it was asked to " + purpose + ": look at its last lines", lines.lastOfAll());
    }

    /** Why it can no longer be used; empty while it runs. A process that is about to end is given a moment. */
    public Optional<ProcessException> failure() throws InterruptedException {
        Process process = tree.process();
        return !process.waitFor(DYING_MS, TimeUnit.MILLISECONDS)
                ? Optional.empty()
                : Optional.of(new ProcessException(
                        name + " ended with exit code " + process.exitValue()
                                + " in the middle of a run: look at its last lines",
                        lines.lastOfAll()));
    }

    /** Asks it to stop, and ends it with all it started when it does not within half a minute. */
    @Override
    public void close() {

        tree.findDescendants();
        try (OutputStream input = tree.process().getOutputStream()) {
            input.write("stop\n".getBytes(StandardCharsets.UTF_8));
        } catch (IOException gone) {
            // it has ended by itself: what it left behind is ended below
        }
        try {
            tree.process().waitFor(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        tree.end();
    }
}
