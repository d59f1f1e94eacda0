package dev.postage.report.launch.process;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A process of one of the user's tools, such as a build, whose whole output is kept. It has no input and no time limit.
 * One thread waits for it; any may close it.
 */
public final class ToolProcess implements AutoCloseable {

    private static final long POLL_MS = 200;

    private final ProcessTree tree;

    /** Takes over a process that has just started. */
    public ToolProcess(Process process) {
        this.tree = new ProcessTree(process, /* watched= */ true);
    }

    /**
     * Waits until it has exited, and returns its standard output.
     *
     * @throws IOException if that cannot be read
     * @throws InterruptedException also if it died of a signal that is ending this process too
     */
    public byte[] await() throws IOException, InterruptedException {
        Process process = tree.process();
        process.getOutputStream().close();
        FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
        Thread reader = new Thread(output, "tool output");
        reader.setDaemon(true);
        reader.start();
        while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
            tree.findDescendants();
        }
        TerminalSignal.await(process.exitValue());
        try {
            return output.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    /** Its exit code, once it has exited. */
    public int exitCode() {
        return tree.process().exitValue();
    }

    /** Whether it has left a process running, such as a compiler's daemon. */
    public boolean hasDescendants() {
        return tree.hasDescendants();
    }

    /** Ends the process and its descendants, and waits for them. */
    @Override
    public void close() {
        tree.end();
    }
}
