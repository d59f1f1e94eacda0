package dev.postage.agent.collect.totals;

import dev.postage.agent.boot.PostageBuffers;
import dev.postage.agent.boot.PostageHotSlots;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.collect.classes.CodeLocation;
import java.util.Arrays;

/**
 * Adds up buffers. That takes thousands of steps for each request, so they all have the same form: a table names the total that
 * a place adds to. Thread-safe.
 */
public final class BufferReader {
    private static final int COLUMN = (1 << ClassSlots.COLUMN_BITS) - 1;

    /** The meaning of a count that must be read together with the rest of its page. */
    private static final int NEEDS_PAGE = COLUMN - 1;

    private static final int UNKNOWN = COLUMN;

    private final CounterTotals layouts;

    /** By place, in the form of {@link ClassSlots#meanings}. Read without locking. */
    private final int[] meanings = new int[PostageHotSlots.on ? PostageBuffers.LENGTH : 0];

    private volatile int columns;

    BufferReader(CounterTotals layouts) {
        this.layouts = layouts;
        this.columns = layouts.width() + 1;
        Arrays.fill(meanings, UNKNOWN);
    }

    /**
     * Empties the buffer of a sheet. Counts that need a closer look go to its pages, and the others to the target.
     *
     * @return the totals of the latter: those of a cost without the instructions of libraries, one to be ignored, and then the
     *     instructions by the number of the library
     */
    long[] drain(PostageSheet sheet, PostageSheet target) {
        long[] totals = new long[columns];
        for (int block = 0; block < PostageBuffers.BLOCKS; block++) {
            if (sheet.buffer[block] != 0) {
                int first = block * PostageBuffers.BLOCK;
                for (long left = read(sheet.buffer, first, totals); left != 0; left &= left - 1) {
                    moveToPage(sheet, first + Long.numberOfTrailingZeros(left));
                }
                move(sheet.buffer, block, target);
            }
        }
        return totals;
    }

    /** Adds up one block. Returns a bit for each count that it has left out, so that the loop needs no call. */
    private long read(long[] buffer, int first, long[] totals) {
        long bytes = 0;
        long left = 0;
        for (int place = first; place < first + PostageBuffers.BLOCK; place++) {
            int meaning = meanings[place];
            long count = buffer[place];
            if ((meaning & COLUMN) < totals.length) {
                totals[meaning & COLUMN] += count;
                bytes += count * (meaning >> ClassSlots.COLUMN_BITS);
            } else if (count != 0) {
                left |= 1L << (place - first);
            }
        }
        totals[2] += bytes;
        return left;
    }

    private void moveToPage(PostageSheet sheet, int place) {
        sheet.addToPage(place, sheet.buffer[place]);
        sheet.buffer[place] = 0;
        if (meanings[place] == UNKNOWN) {
            lookUp(place, layouts.slots(PostageHotSlots.classes[place]));
        }
    }

    private static void move(long[] buffer, int block, PostageSheet target) {
        long[] sum = target.buffer;
        if (sum != null) {
            sum[block] = 1;
        }
        for (int place = block * PostageBuffers.BLOCK; place < (block + 1) * PostageBuffers.BLOCK; place++) {
            if (sum != null) {
                sum[place] += buffer[place];
            } else if (buffer[place] != 0) {
                target.addToPage(place, buffer[place]);
            }
            buffer[place] = 0;
        }
        buffer[block] = 0;
    }

    /** A library has turned out to be the project's own code, whose counts are listed by method. */
    public synchronized void markAsOwn(CodeLocation location) {
        Arrays.fill(meanings, UNKNOWN);
        location.own = true;
    }

    private synchronized void lookUp(int place, ClassSlots slots) {
        int meaning = slots.meanings[PostageHotSlots.slots[place]];
        if (slots.location != null && slots.location.own) {
            meanings[place] = NEEDS_PAGE;
        } else if (slots.location != null && meaning == 0) {
            meanings[place] = columnOf(slots.location);
        } else if (meaning != ClassSlots.UNSIZED) {
            meanings[place] = meaning == ClassSlots.IGNORED ? layouts.width() : meaning;
        }
    }

    private int columnOf(CodeLocation library) {
        int column = layouts.width() + 1 + library.number;
        if (column >= NEEDS_PAGE) {
            return NEEDS_PAGE;
        }
        columns = Math.max(columns, column + 1);
        return column;
    }
}
