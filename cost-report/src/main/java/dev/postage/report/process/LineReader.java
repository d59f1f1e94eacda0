package dev.postage.report.process;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Reads a service's output line by line with a time limit, and keeps its tail for error messages. */
final class LineReader {
    /** A line of the protocol is a word and a sentence; the rest of a longer one is dropped. */
    private static final int LONGEST = 4 * 1024;

    /** If more lines than this are waiting, the oldest are dropped and remain only in the tail. */
    private static final int MAX_WAITING = 1_000;

    private static final long DRAIN_LIMIT_MS = 2_000;

    private final OutputTail tail = new OutputTail();
    private final BlockingQueue<Line> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final Thread reader;

    /** A line or the end of the output. */
    sealed interface Line {
        /** A line without its terminator. */
        record Text(String text) implements Line {}

        /** The service has closed its output. */
        record End() implements Line {}
    }

    static LineReader of(InputStream service) {
        LineReader lines = new LineReader(service);
        lines.reader.start();
        return lines;
    }

    private LineReader(InputStream service) {
        reader = new Thread(() -> read(service), "service output");
        reader.setDaemon(true);
    }

    private void read(InputStream service) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] one = new byte[1];
        try (InputStream buffered = new BufferedInputStream(service)) {
            for (int octet = buffered.read(); octet >= 0; octet = buffered.read()) {
                one[0] = (byte) octet;
                tail.add(one, 1);
                if (octet == '\n') {
                    offer(new Line.Text(line.toString(StandardCharsets.UTF_8).strip()));
                    line.reset();
                } else if (line.size() < LONGEST) {
                    line.write(octet);
                }
            }
        } catch (IOException ended) {
            // the pipe breaks when the service is killed, which also ends its output
        }
        offer(new Line.End());
    }

    private void offer(Line line) {
        while (!waiting.offer(line)) {
            waiting.poll();
        }
    }

    /** The next line; empty when none comes in time. */
    Optional<Line> next(Duration limit) throws InterruptedException {
        return Optional.ofNullable(waiting.poll(limit.toNanos(), TimeUnit.NANOSECONDS));
    }

    /**
     * The tail of the output after the service has exited. Does not wait long for a descendant that keeps the pipe
     * open.
     */
    List<String> lastOfAll() throws InterruptedException {
        reader.join(DRAIN_LIMIT_MS);
        return tail.lines();
    }

    /** The tail of the output so far. */
    List<String> last() {
        return tail.lines();
    }
}
