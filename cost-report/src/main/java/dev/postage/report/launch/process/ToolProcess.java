package dev.postage.report.launch.process;

import java.io.ByteArrayOutputStream;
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
    private static final long MOST_SKIPPED_POLLS = 9;

    /** How often to wait for the rest of the output. A single long wait could pass while this JVM is suspended. */
    private static final int DRAIN_POLLS = 10;

    private final ProcessTree tree;

    /** Takes over a process that has just started. */
    public ToolProcess(Process process) {
        this.tree = new ProcessTree(process, /* watched= */ true);
    }

    /**
     * Waits until it has exited, and returns its standard output. A process that it leaves behind may keep
     * the pipe open, so the output need not have ended.
     *
     * @throws IOException if that cannot be read
     * @throws InterruptedException also if it died of a signal that is ending this process too
     */
    public byte[] await() throws IOException, InterruptedException {
        Process process = tree.process();
        process.getOutputStream().close();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        FutureTask<Long> reading =
                new FutureTask<>(() -> process.getInputStream().transferTo(output));
        Thread reader = new Thread(reading, "tool output");
        reader.setDaemon(true);
        reader.start();
        // among thousands of processes, skip a poll for each millisecond that both of the last two took
        for (long tookMs = 0, skipped = 0; !process.waitFor(POLL_MS * (1 + skipped), TimeUnit.MILLISECONDS); ) {
            long limit = Math.min(tookMs, MOST_SKIPPED_POLLS);
            long startNs = System.nanoTime();
            tree.poll();
            tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            skipped = Math.min(tookMs, limit);
        }
        TerminalSignal.await(process.exitValue());
        for (int i = 0; i < DRAIN_POLLS; i++) {
            reader.join(POLL_MS);
        }
        try {
            if (reading.isDone()) {
                reading.get();
            }
            return output.toByteArray();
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
