package dev.postage.report.launch.process;

import dev.postage.report.files.SecretMask;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A ring buffer with the last lines of a process's output. Thread-safe. */
final class OutputTail {
    /** Enough for a stack trace with causes; a program may print without end. */
    private static final int CAPACITY = 32 * 1024;

    private static final int MAX_LINES = 30;
    private static final int MAX_LINE = 400;

    /** Starts a line that names only code, although an argument may name the same. */
    private static final String STACK_FRAME = "\tat ";

    private final byte[] ring = new byte[CAPACITY];
    private final SecretMask mask;
    private long written;

    OutputTail(SecretMask mask) {
        this.mask = mask;
    }

    /** Appends the first {@code length} bytes. */
    synchronized void add(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            ring[(int) (written++ % CAPACITY)] = bytes[i];
        }
    }

    /** The last lines, oldest first, blank ones left out, secrets hidden, long ones cut. */
    synchronized List<String> lines() {
        List<String> lines = text().lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.startsWith(STACK_FRAME) ? line : mask.apply(line))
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
