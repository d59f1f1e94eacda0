package dev.postage.report.runs;

import dev.postage.agent.counts.LiveMemory.Size;

/**
 * How the live instances of one type changed from a smaller run to a larger one.
 *
 * @param objects may be negative
 * @param bytes may be negative
 * @param messages how many more the larger run handled, at least 1
 * @param common whether the JDK itself creates instances when it loads and links classes, as of strings and arrays
 */
record Growth(long objects, long bytes, long messages, boolean common) {
    /** Linking a call site or loading a few classes leaves fewer objects of one type than this. */
    private static final long ONE_OFF_OBJECTS = 64;

    /** In long runs, a type must gain an object in this many messages. */
    private static final long RAREST = 16;

    /** The size that an array is assumed to have if it was created once. */
    private static final long ONE_OFF_BYTES = 256;

    /** However short the runs are, arrays must grow by this much. */
    private static final long LEAST_BYTES = 100;

    /** The share of the messages by which a number of objects may miss a whole number per message. */
    private static final long DRIFT = 10;

    static Growth between(Size smaller, Size larger, long messages, boolean common) {
        return new Growth(larger.objects() - smaller.objects(), larger.bytes() - smaller.bytes(), messages, common);
    }

    /** Whether there are more new objects than one-off work explains. */
    boolean addsObjects() {
        long oneOff = common ? ONE_OFF_OBJECTS : Math.min(ONE_OFF_OBJECTS, messages - messages / 4);
        return objects >= Math.max(oneOff, messages / RAREST);
    }

    /**
     * The part that is due to the messages; never negative.
     *
     * @param variableSize whether instances differ in size, as arrays do
     */
    Size retained(boolean variableSize) {
        if (addsObjects()) {
            long whole = wholePerMessage();
            return new Size(whole, Math.max(0, variableSize ? bytes : bytes / objects * whole));
        }
        boolean grows = variableSize && bytes >= Math.max(messages, LEAST_BYTES) + Math.abs(objects) * ONE_OFF_BYTES;
        return new Size(0, grows ? bytes : 0);
    }

    /** One string per message and three from linking are one per message. */
    private long wholePerMessage() {
        long nearest = (objects + messages / 2) / messages * messages;
        return nearest > 0 && Math.abs(objects - nearest) <= Math.min(ONE_OFF_OBJECTS, messages / DRIFT)
                ? nearest
                : objects;
    }
}
