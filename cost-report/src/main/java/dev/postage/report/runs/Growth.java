package dev.postage.report.runs;

import static dev.postage.report.runs.NoiseThresholds.LEAK_ROUNDING_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.MAX_MESSAGES_PER_LEAKED_OBJECT;
import static dev.postage.report.runs.NoiseThresholds.MIN_ARRAY_GROWTH_BYTES;
import static dev.postage.report.runs.NoiseThresholds.ONE_OFF_ARRAY_BYTES;
import static dev.postage.report.runs.NoiseThresholds.ONE_OFF_OBJECTS;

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
    static Growth between(Size smaller, Size larger, long messages, boolean common) {
        return new Growth(larger.objects() - smaller.objects(), larger.bytes() - smaller.bytes(), messages, common);
    }

    /** Whether there are more new objects than one-off work explains. */
    boolean addsObjects() {
        long oneOff = common ? ONE_OFF_OBJECTS : Math.min(ONE_OFF_OBJECTS, messages - messages / 4);
        return objects >= Math.max(oneOff, messages / MAX_MESSAGES_PER_LEAKED_OBJECT);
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
        boolean grows = variableSize
                && bytes >= Math.max(messages, MIN_ARRAY_GROWTH_BYTES) + Math.abs(objects) * ONE_OFF_ARRAY_BYTES;
        return new Size(0, grows ? bytes : 0);
    }

    /** Rounds to a whole number of objects per message if it is close: 1,003 for 1,000 messages becomes 1,000. */
    private long wholePerMessage() {
        long nearest = (objects + messages / 2) / messages * messages;
        return nearest > 0 && Math.abs(objects - nearest) <= Math.min(ONE_OFF_OBJECTS, messages / LEAK_ROUNDING_DIVISOR)
                ? nearest
                : objects;
    }
}
