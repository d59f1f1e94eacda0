package dev.postage.report.document.flame;

import dev.postage.report.runs.MethodKey;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** Estimates the size of a graph's file, without the table of method names and the page's script, which stay small. */
final class FileSize {
    private static final long MEGABYTE = 1_000_000;

    /** The numbers of a frame in a page, of a path's line or sample, and the markup of a frame in a picture. */
    private static final int PAGE_FRAME = 12;

    private static final int PATH_NUMBERS = 10;
    private static final int PICTURE_FRAME = 170;

    /** A method's index in one of speedscope's samples. */
    private static final int SAMPLE_FRAME = 5;

    /** The length of the name of the frame for {@link SmallCalls}. */
    private static final int SUM_NAME = 24;

    private final Frames frames;
    private final FlameFormat format;
    private final FrameLayout layout;
    private final int[] nameLengths;
    private final long[] pathLengths;
    private final boolean[] written;

    FileSize(Frames frames, FlameFormat format) {
        this.frames = frames;
        this.format = format;
        layout = new FrameLayout(frames);
        nameLengths = new int[frames.size()];
        pathLengths = new long[frames.size()];
        written = new boolean[frames.size()];
        Map<MethodKey, Integer> lengths = new HashMap<>();
        for (int i = 0; i < frames.size(); i++) {
            nameLengths[i] = lengths.computeIfAbsent(
                    frames.method(i), method -> FrameFormatter.name(method).length());
            pathLengths[i] = (frames.caller(i) < 0 ? 0 : pathLengths[frames.caller(i)] + 1) + nameLengths[i];
            written[i] = isWritten(i);
        }
    }

    /** What the usual viewers of a format open within seconds. A browser needs the most memory for each byte of a picture. */
    static long limitBytes(FlameFormat format) {
        return switch (format) {
            case HTML, SVG -> 5 * MEGABYTE;
            case SPEEDSCOPE -> 20 * MEGABYTE;
            case COLLAPSED -> 50 * MEGABYTE;
        };
    }

    FrameLayout layout() {
        return layout;
    }

    long bytes() {
        return bytes(_ -> true);
    }

    /** @param kept the frames that stay, each with its caller; the others are replaced by one frame for each caller */
    long bytes(IntPredicate kept) {
        boolean[] hasSum = new boolean[frames.size()];
        long bytes = 0;
        for (int i = 0; i < frames.size(); i++) {
            int caller = frames.caller(i);
            if (kept.test(i)) {
                bytes += written[i] ? bytes(nameLengths[i], pathLengths[i], frames.depth(i)) : 0;
            } else if (kept.test(caller) && !hasSum[caller] && (format != FlameFormat.SVG || written[caller])) {
                hasSum[caller] = true;
                bytes += bytes(SUM_NAME, pathLengths[caller] + SUM_NAME, frames.depth(i));
            }
        }
        return bytes;
    }

    private boolean isWritten(int frame) {
        return switch (format) {
            case HTML -> true;
            case SVG -> SvgFlame.isVisible(layout, frame);
            case SPEEDSCOPE, COLLAPSED -> frames.self(frame) != 0 || frames.selfBefore(frame) != 0;
        };
    }

    private long bytes(int nameLength, long pathLength, int depth) {
        return switch (format) {
            case HTML -> PAGE_FRAME;
            case SVG -> PICTURE_FRAME + nameLength;
            case SPEEDSCOPE -> PATH_NUMBERS + SAMPLE_FRAME * (depth + 1L) * frames.measurements();
            case COLLAPSED -> PATH_NUMBERS + pathLength;
        };
    }
}
