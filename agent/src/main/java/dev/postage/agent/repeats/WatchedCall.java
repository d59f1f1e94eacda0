package dev.postage.agent.repeats;

import dev.postage.agent.counts.RepeatedCall;
import java.lang.ref.WeakReference;

/** One call in a watched message. Once it has begun, it refers to its operands and result only weakly. */
final class WatchedCall {
    private static final Object[] NONE = {};

    /** What has become of a result since the call returned. */
    enum Outcome {
        UNCHANGED,
        CHANGED,
        UNKNOWN
    }

    final WatchedSite site;

    /** The enclosing call, or null. */
    final WatchedCall caller;

    /** How many of the user's methods were on the stack. */
    final int depth;

    /** The operands, with null in place of each primitive. Empty once the call has begun. */
    Object[] operands = NONE;

    /** A digest of the primitive operands. */
    long numbers;

    /** Whether this call is digested and compared with other calls. */
    boolean compared;

    /** Whether the call may parse a text that did not come with the message. */
    boolean parses;

    /** Whether this call, or an enclosing one, has the same input as an earlier call. */
    boolean inRepeat;

    /** The earlier call with the same input, or null. */
    WatchedCall original;

    /** The tally that gets this call's cost if it has repeated a query; otherwise null. */
    WatchedSite.Tally query;

    /** The number of the message's last call that may be watched inside this one. */
    int lastCall;

    long input;
    long output;
    long cost;

    /** A digest of the names and versions of the files that a library has opened for it; 0 for none. */
    long files;

    /** A digest of the primitive static fields that it read. */
    long statics;

    /** Weak references to the operands of a compared call, with null wherever {@link #operands} had null. */
    private WeakReference<?>[] kept;

    /** The call's result; null if that is immutable. */
    private WeakReference<Object> result;

    // the watcher's running totals when the call began
    int effects;
    int omissions;
    int methods;
    int shared;

    WatchedCall(WatchedSite site, WatchedCall caller, int depth) {
        this.site = site;
        this.caller = caller;
        this.depth = depth;
        this.inRepeat = caller != null && caller.inRepeat;
    }

    /** Lets go of the operands, which the callee may drop long before it returns. */
    void release() {
        kept = new WeakReference<?>[compared ? operands.length : 0];
        for (int i = 0; i < kept.length; i++) {
            kept[i] = operands[i] == null ? null : new WeakReference<>(operands[i]);
        }
        operands = NONE;
    }

    /** The operands of a call that is compared; null if one has been collected. */
    Object[] survivingOperands() {
        Object[] values = new Object[kept.length];
        for (int i = 0; i < kept.length; i++) {
            values[i] = kept[i] == null ? null : kept[i].get();
            if (kept[i] != null && values[i] == null) {
                return null;
            }
        }
        return values;
    }

    void keep(Object value) {
        result = value == null || value instanceof String ? null : new WeakReference<>(value);
    }

    /** @param atEnd false if the message continues, but is no longer watched */
    Outcome checkResult(StateDigest digest, boolean atEnd) {
        Object value = result == null ? null : result.get();
        if (value != null && digest.of(value) != output) {
            return Outcome.CHANGED;
        }
        return result == null || (value != null && atEnd) ? Outcome.UNCHANGED : Outcome.UNKNOWN;
    }

    long digestOf(Object[] values, StateDigest digest) {
        long hash = numbers;
        for (Object operand : values) {
            hash = StateDigest.mix(hash, digest.of(operand));
        }
        return hash;
    }

    /**
     * Whether two calls had the same input. Objects other than values must be identical, because tests often use
     * several that happen to be equal.
     */
    boolean hasInputOf(WatchedCall other) {
        boolean same = input == other.input && operands.length == other.kept.length;
        for (int i = 0; same && i < operands.length; i++) {
            Object operand = operands[i];
            same = operand == (other.kept[i] == null ? null : other.kept[i].get())
                    || operand instanceof String
                    || operand instanceof Number
                    || operand instanceof Object[];
        }
        return same;
    }

    /** The outermost enclosing call that does not also enclose {@code other}; this call if there is none. */
    WatchedCall divergingFrom(WatchedCall other) {
        WatchedCall outermost = this;
        while (outermost.caller != null && !outermost.caller.encloses(other)) {
            outermost = outermost.caller;
        }
        return outermost;
    }

    private boolean encloses(WatchedCall other) {
        WatchedCall each = other;
        while (each != null && each != this) {
            each = each.caller;
        }
        return each != null;
    }

    /** The site of the nearest enclosing call with fixed operands, or null. */
    WatchedSite fixedCaller() {
        WatchedCall each = caller;
        while (each != null && !each.site.has(RepeatedCall.FIXED)) {
            each = each.caller;
        }
        return each == null ? null : each.site;
    }
}
