package dev.postage.report.launch.process;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** A ring buffer with the last lines of a process's output. Thread-safe. */
final class OutputTail {
    /** Enough for a stack trace with causes; a program may print without end. */
    private static final int CAPACITY = 32 * 1024;

    private static final int MAX_LINES = 30;
    private static final int MAX_LINE = 400;

    private final byte[] ring = new byte[CAPACITY];
    private long written;

    /** Appends the first {@code length} bytes. */
    synchronized void add(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            ring[(int) (written++ % CAPACITY)] = bytes[i];
        }
    }

    /** The last lines, oldest first, blank ones left out, long ones cut. */
    synchronized List<String> lines() {
        List<String> lines = text().lines()
                .filter(line -> !line.isBlank())
                .map(OutputTail::cut)
                .toList();
        return List.copyOf(lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
    }

    private String text() {
        int length = (int) Math.min(written, CAPACITY);
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = ring[(int) ((written - length + i) % CAPACITY)];
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static String cut(String line) {
        return line.length() <= MAX_LINE ? line : line.substring(0, MAX_LINE) + "...";
    }
}
