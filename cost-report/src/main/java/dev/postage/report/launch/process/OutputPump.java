package dev.postage.report.launch.process;

import dev.postage.report.files.SecretMask;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Drains a process's output on a background thread, so that the process never blocks on a full pipe. It passes all of the
 * output on and keeps the tail.
 */
final class OutputPump {
    private static final long DRAIN_LIMIT_MS = 2_000;

    static final Executor AFTER_DRAINING = CompletableFuture.delayedExecutor(DRAIN_LIMIT_MS, TimeUnit.MILLISECONDS);

    private final OutputTail tail;
    private final Thread reader;

    private OutputPump(InputStream output, OutputStream copy, SecretMask mask, Runnable atEnd) {
        tail = new OutputTail(mask);
        reader = new Thread(() -> pump(output, copy, atEnd), "process output");
        reader.setDaemon(true);
    }

    /**
     * Starts the thread.
     *
     * @param copy receives every byte
     * @param mask applies to the tail
     * @param atEnd runs when the output has ended
     */
    static OutputPump start(InputStream output, OutputStream copy, SecretMask mask, Runnable atEnd) {
        OutputPump pump = new OutputPump(output, copy, mask, atEnd);
        pump.reader.start();
        return pump;
    }

    /** The tail of the output after the process has exited. Does not wait long for a descendant that keeps the pipe open. */
    List<String> lastLines() throws InterruptedException {
        reader.join(DRAIN_LIMIT_MS);
        return tail.lines();
    }

    /** The tail of the output so far. */
    List<String> linesSoFar() {
        return tail.lines();
    }

    private void pump(InputStream output, OutputStream copy, Runnable atEnd) {
        byte[] buffer = new byte[8 * 1024];
        try (output) {
            for (int length = output.read(buffer); length >= 0; length = output.read(buffer)) {
                tail.add(buffer, length);
                copy.write(buffer, 0, length);
                copy.flush();
            }
        } catch (IOException _) {
            // the pipe breaks when the process is killed, which also ends its output
        }
        atEnd.run();
    }
}
