package dev.postage.report.document.flame;

import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.MethodKey;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The calls of a graph that are narrower than a share of its width, callees included. The first frame of a path, such as a test,
 * is never among them. Both measurements of a differential graph are folded at the same frames, so they stay comparable.
 */
final class SmallCalls {
    /** The shares that are tried are 1, 2 and 5 times a power of ten, in percent, from this one upwards. */
    private static final int LOWEST_EXPONENT = -9;

    private static final int[] DIGITS = {1, 2, 5};
    private static final BigDecimal ALL = BigDecimal.valueOf(100);

    private final Frames frames;
    private final FrameLayout layout;
    private final BigDecimal percent;
    private final long narrowest;

    private SmallCalls(Frames frames, FrameLayout layout, BigDecimal percent) {
        this.frames = frames;
        this.layout = layout;
        this.percent = percent;
        this.narrowest = Math.max(
                1,
                percent.multiply(BigDecimal.valueOf(layout.weight()))
                        .divide(ALL, 0, RoundingMode.UP)
                        .longValueExact());
    }

    /** As few calls as have to be folded for the file to fit. */
    static SmallCalls toFit(Frames frames, FileSize size, long limitBytes) {
        for (int step = 0; ; step++) {
            BigDecimal percent = BigDecimal.valueOf(DIGITS[step % DIGITS.length])
                    .scaleByPowerOfTen(LOWEST_EXPONENT + step / DIGITS.length);
            SmallCalls small = new SmallCalls(frames, size.layout(), percent);
            if (percent.compareTo(ALL) >= 0 || size.bytes(small::isKept) <= limitBytes) {
                return small;
            }
        }
    }

    /** The share, such as {@code 0.002 %}. */
    String share() {
        return percent.toPlainString() + " %";
    }

    /** One of the graph's trees, with the small calls of each caller added up in one frame. */
    CallTree folded(CallTree tree) {
        MethodKey sum = new MethodKey("[calls below " + share() + "]", "", "");
        CallTree sorted = tree.sorted();
        int[] indexes = frames.indexesOf(sorted);
        int[] places = new int[indexes.length];
        CallTreeBuilder builder = new CallTreeBuilder();
        for (int i = 0; i < places.length; i++) {
            CallTree.Call call = sorted.calls().get(i);
            int caller = call.caller() < 0 ? -1 : places[call.caller()];
            if (isKept(indexes[i])) {
                places[i] = builder.call(caller, call.method());
            } else {
                places[i] = isKept(indexes[call.caller()]) ? builder.call(caller, sum) : caller;
            }
            builder.add(places[i], call.self());
        }
        return builder.build();
    }

    private boolean isKept(int frame) {
        return frames.caller(frame) < 0 || layout.weight(frame) >= narrowest;
    }
}
