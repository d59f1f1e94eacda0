package dev.postage.agent.collect.messages;

import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.counts.MessageLog;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The costs of consecutive messages, as the differences between readings of the {@link Columns}. Not thread-safe. */
final class MessageSeries {
    /** The loop whose iterations these are; -1 if the handler was named. */
    final int loop;

    private final String place;
    private long[] previous;

    /** Pairs of a column and its growth, for one message after the other. */
    private long[] changes = {};

    private int used;

    /** For each message, the index in {@link #changes} after its last pair. */
    private final int[] ends;

    private final Class<?>[] kinds;
    private int size;

    /** The instructions of all its messages. */
    long instructions;

    /** Begins the first of at most this many messages. */
    MessageSeries(int loop, String place, long[] reading, int most) {
        this.place = place;
        this.loop = loop;
        this.previous = Columns.widened(new long[0], reading.length);
        this.ends = new int[most];
        this.kinds = new Class<?>[most];
        System.arraycopy(reading, 0, previous, 0, reading.length);
    }

    int size() {
        return size;
    }

    boolean isFull() {
        return size == ends.length;
    }

    /**
     * Ends a message, and begins the next.
     *
     * @param kind the class of its argument; null if it had none
     */
    void add(long[] reading, Class<?> kind) {
        previous = Columns.widened(previous, reading.length);
        instructions += reading[Columns.INSTRUCTIONS] - previous[Columns.INSTRUCTIONS];
        for (int column = 0; column < reading.length; column++) {
            // a thread that is just ending may be missing from one reading
            if (reading[column] > previous[column]) {
                changes = Columns.widened(changes, used + 2);
                changes[used++] = column;
                changes[used++] = reading[column] - previous[column];
                previous[column] = reading[column];
            }
        }
        kinds[size] = kind;
        ends[size++] = used;
    }

    MessageLog log(Columns columns, TypeSizes sizes) {
        long[][] values = new long[columns.metrics()][];
        String[] names = new String[size];
        int index = 0;
        for (int message = 0; message < size; message++) {
            names[message] = kinds[message] == null ? "" : kinds[message].getName();
            for (; index < ends[message]; index += 2) {
                int column = (int) changes[index];
                boolean isSite = column >= values.length;
                int metric = isSite ? Columns.BYTES : column;
                values[metric] = values[metric] == null ? new long[size] : values[metric];
                values[metric][message] += changes[index + 1] * (isSite ? columns.bytesOf(column, sizes) : 1);
            }
        }
        Map<String, long[]> byLabel = new TreeMap<>();
        for (int metric = 0; metric < values.length; metric++) {
            if (values[metric] != null) {
                byLabel.put(columns.label(metric), values[metric]);
            }
        }
        return new MessageLog(Arrays.asList(names), byLabel, loop, place);
    }
}
