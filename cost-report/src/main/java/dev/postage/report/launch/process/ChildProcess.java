package dev.postage.report.launch.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** A child process that runs until it exits, is stopped or exceeds a time limit. One thread waits for it; any may close it. */
public final class ChildProcess implements AutoCloseable {
    private static final long POLL_MS = 200;

    private final Command command;
    private final ProcessTree tree;
    private final OutputPump output;
    private volatile boolean held = true;

    private ChildProcess(Command command, ProcessTree tree, OutputPump output) {
        this.command = command;
        this.tree = tree;
        this.output = output;
    }

    /**
     * Starts the process. Its standard input is empty unless the command names a file.
     *
     * @param copy receives all of its output
     * @throws ProcessException if it cannot be started
     */
    public static ChildProcess start(Command command, PrintStream copy) throws ProcessException {
        ChildProcess child = startHeld(command, copy);
        child.closeInput(new byte[0]);
        return child;
    }

    /**
     * Starts a process that prepares itself and then waits for a byte on its standard input, which {@link #release} sends.
     *
     * @param copy receives all of its output
     * @throws ProcessException if it cannot be started
     */
    public static ChildProcess startHeld(Command command, PrintStream copy) throws ProcessException {
        ProcessTree tree = ProcessTree.start(command, /* watched= */ true);
        return new ChildProcess(
                command, tree, OutputPump.start(tree.process().getInputStream(), copy, command.mask(), () -> {}));
    }

    /** Lets a {@linkplain #startHeld held} process continue. The rest of its standard input is empty. */
    public void release() {
        closeInput(new byte[] {'\n'});
    }

    private void closeInput(byte[] content) {
        held = false;
        try (OutputStream input = tree.process().getOutputStream()) {
            input.write(content);
        } catch (IOException _) {
            // it has already exited, which the exit code will show
        }
    }

    /**
     * Waits until the process exits or the limit passes, and then ends it and any descendants that are still running.
     *
     * @throws InterruptedException also if it died of a signal that is ending this process too
     */
    public ProcessResult await(Duration limit) throws InterruptedException {
        Process process = tree.process();
        long startNs = System.nanoTime();
        boolean exited = process.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
        while (!exited && System.nanoTime() - startNs < limit.toNanos()) {
            tree.poll();
            exited = process.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
        }
        tree.end();
        OptionalInt exitCode = exited ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
        if (exited) {
            TerminalSignal.await(process.exitValue());
        }
        return new ProcessResult(command, exitCode, output.lastLines());
    }

    /** Waits for at most this long, and returns whether the process has exited. */
    public boolean exitsWithin(Duration wait) throws InterruptedException {
        tree.poll();
        return tree.process().waitFor(wait.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The process itself. */
    public ProcessHandle handle() {
        return tree.process().toHandle();
    }

    /** Whether it is still running. */
    public boolean isAlive() {
        return tree.process().isAlive();
    }

    /** The last lines that it has printed, oldest first. */
    public List<String> linesSoFar() {
        return output.linesSoFar();
    }

    /** Sends SIGTERM, and then does what {@link #close} does once the process has exited or the limit has passed. */
    public void stop(Duration limit) throws InterruptedException {
        tree.findDescendants();
        tree.process().toHandle().destroy();
        exitsWithin(limit);
        tree.end();
    }

    /** Ends the process and its descendants, if they are still running. */
    @Override
    public void close() {
        if (held) {
            // it has nothing to save, and may be too early in its start to react to a signal
            tree.process().toHandle().destroyForcibly();
        }
        tree.end();
    }
}
