package dev.postage.report.document.flame;

import java.math.BigInteger;

/**
 * Computes the position and width of each frame. The width is the cost of the frame and its callees. In a differential
 * graph each frame counts with the larger of its two values, so that vanished frames still have a width.
 */
final class FrameLayout {
    private final Frames frames;
    private final long[] weights;
    private final long[] starts;
    private final long[] totals;
    private final long[] totalsBefore;
    private long all;

    FrameLayout(Frames frames) {
        this.frames = frames;
        int size = frames.size();
        weights = new long[size];
        starts = new long[size];
        totals = new long[size];
        totalsBefore = new long[size];
        for (int i = size - 1; i >= 0; i--) {
            long own = Math.max(Math.abs(frames.self(i)), Math.abs(frames.selfBefore(i)));
            add(i, own, frames.self(i), frames.selfBefore(i));
            if (frames.caller(i) >= 0) {
                add(frames.caller(i), weights[i], totals[i], totalsBefore[i]);
            } else {
                all = Math.addExact(all, weights[i]);
            }
        }
        place();
    }

    private void add(int frame, long weight, long total, long totalBefore) {
        weights[frame] = Math.addExact(weights[frame], weight);
        totals[frame] = Math.addExact(totals[frame], total);
        totalsBefore[frame] = Math.addExact(totalsBefore[frame], totalBefore);
    }

    private void place() {
        long[] next = new long[starts.length];
        long nextThread = 0;
        for (int i = 0; i < starts.length; i++) {
            int caller = frames.caller(i);
            starts[i] = caller < 0 ? nextThread : next[caller];
            next[i] = starts[i];
            if (caller < 0) {
                nextThread += weights[i];
            } else {
                next[caller] += weights[i];
            }
        }
    }

    /** What the frame cost with all it called. */
    long total(int frame) {
        return totals[frame];
    }

    /** What it cost in the earlier measurement with all it called. */
    long totalBefore(int frame) {
        return totalsBefore[frame];
    }

    /** The width of the frame, in the unit of the metric; never more than that of its caller. */
    long weight(int frame) {
        return weights[frame];
    }

    /** The width of the whole graph, like {@link #weight(int)}. */
    long weight() {
        return all;
    }

    /** The left edge in a picture of this width, in the same unit. */
    int left(int frame, int width) {
        return part(starts[frame], width);
    }

    /** The right edge, like {@link #left}. */
    int right(int frame, int width) {
        return part(starts[frame] + weights[frame], width);
    }

    private int part(long value, int width) {
        return all == 0
                ? 0
                : BigInteger.valueOf(value)
                        .multiply(BigInteger.valueOf(width))
                        .divide(BigInteger.valueOf(all))
                        .intValueExact();
    }
}
