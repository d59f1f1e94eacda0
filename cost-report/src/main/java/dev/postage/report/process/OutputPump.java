package dev.postage.report.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;

/**
 * Drains a process's output on a background thread, so that the process never blocks on a full pipe. It copies all of
 * the output to a stream and keeps the tail.
 */
final class OutputPump {
    private static final long DRAIN_LIMIT_MS = 2_000;

    private final OutputTail tail = new OutputTail();
    private final Thread reader;

    /** Starts the thread; {@code copy} receives every byte. */
    static OutputPump of(InputStream program, PrintStream copy) {
        OutputPump output = new OutputPump(program, copy);
        output.reader.start();
        return output;
    }

    private OutputPump(InputStream program, PrintStream copy) {
        reader = new Thread(() -> pump(program, copy), "program output");
        reader.setDaemon(true);
    }

    private void pump(InputStream program, PrintStream copy) {
        byte[] buffer = new byte[8 * 1024];
        try (program) {
            for (int length = program.read(buffer); length >= 0; length = program.read(buffer)) {
                tail.add(buffer, length);
                copy.write(buffer, 0, length);
                copy.flush();
            }
        } catch (IOException ended) {
            // the pipe breaks when the program is killed, which also ends its output
        }
    }

    /**
     * The tail of the output after the program has exited. Does not wait long for a descendant that keeps the pipe
     * open.
     */
    List<String> lastLines() throws InterruptedException {
        reader.join(DRAIN_LIMIT_MS);
        return tail.lines();
    }
}
