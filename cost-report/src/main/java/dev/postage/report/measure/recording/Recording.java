package dev.postage.report.measure.recording;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import one.jfr.JfrReader;
import one.jfr.event.Event;

/**
 * Reads a JFR file, as the Flight Recorder and async-profiler write it, after checking that its chunks are complete.
 *
 * <p>It uses {@code jfr-converter}, async-profiler's own reader, so that both profilers share one code path. That
 * reader does not validate a damaged file.
 *
 * @param file its name in messages
 */
public record Recording(Path file, ByteBuffer content) {
    public static final int SIGNATURE = 0x464c5200;
    private static final int HEADER = 68;

    public static Recording read(Path file) throws IOException {
        return new Recording(file, ByteBuffer.wrap(Files.readAllBytes(file)));
    }

    /** Gets each event while the reader holds the constants it refers to. */
    @FunctionalInterface
    public interface Visitor {
        void visit(JfrReader reader, Event event);
    }

    /**
     * Visits all events in file order.
     *
     * @throws RecordingException if the recording is damaged
     */
    public void forEach(Visitor visitor) throws RecordingException {
        requireWholeChunks();
        long events = 0;
        try (JfrReader reader = new JfrReader(content.duplicate())) {
            reader.registerEvent(ThreadAllocationEvent.NAME, ThreadAllocationEvent.class);
            for (Event event = reader.readEvent(); event != null; event = reader.readEvent()) {
                visitor.visit(reader, event);
                events++;
            }
        } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // the reader does not validate the lengths, offsets and depths in a damaged file
            throw new RecordingException(file, 0, "unreadable data after " + events + " events (" + e + ")");
        }
    }

    private void requireWholeChunks() throws RecordingException {
        int start = 0;
        do {
            start += chunk(start);
        } while (start < content.limit());
    }

    /** The length of the chunk that begins there. */
    private int chunk(int start) throws RecordingException {
        int left = content.limit() - start;
        if (left < HEADER) {
            throw new RecordingException(file, start, "a truncated chunk header of " + left + " bytes");
        }
        ByteBuffer header = content.slice(start, HEADER);
        if (header.getInt(0) != SIGNATURE) {
            throw new RecordingException(file, start, "no chunk signature");
        }
        long length = header.getLong(8);
        if (length < HEADER || length > left) {
            throw new RecordingException(file, start, "a chunk of " + length + " bytes with only " + left + " left");
        }
        for (int place : new int[] {16, 24}) {
            long offset = header.getLong(place);
            if (offset < HEADER || offset >= length) {
                throw new RecordingException(
                        file, start + place, "an offset of " + offset + " that points outside its chunk");
            }
        }
        return (int) length;
    }
}
