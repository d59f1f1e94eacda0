package dev.postage.agent.repeats;

import dev.postage.agent.counts.RepeatedCall;
import java.lang.ref.SoftReference;
import java.util.Arrays;

/** One call in a watched message. Its operands and result are kept until that message ends or the heap is full. */
final class WatchedCall {
    final WatchedSite site;

    /** The enclosing call, or null. */
    final WatchedCall caller;

    /** How many of the user's methods were on the stack. */
    final int depth;

    /** Null stands for a primitive too. */
    Object[] operands = {};

    /** A digest of the primitive operands. */
    long numbers;

    /** Whether the digests are taken. */
    boolean compared;

    /** Whether it is, or is part of, a call with the same input as an earlier one. */
    boolean inRepeat;

    /** That earlier call, or null. */
    WatchedCall original;

    /** Where its cost goes if it has repeated a query; otherwise null. */
    WatchedSite.Tally query;

    /** The number of the message's last call that may be watched inside this one. */
    int lastCall;

    long input;
    long output;
    long cost;

    /** A digest of the primitive static fields that it read. */
    long statics;

    /** Once it has ended, its operands followed by its result. */
    private SoftReference<Object[]> kept;

    // the watcher's running totals when it began
    int writes;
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

    void keep(Object result) {
        Object[] values = Arrays.copyOf(operands, operands.length + 1);
        values[operands.length] = result;
        kept = new SoftReference<>(values);
    }

    /** Lets go of the operands, which its callees would otherwise keep alive. Returns the caller. */
    WatchedCall leave() {
        operands = null;
        return caller;
    }

    /** Whether the result that it has kept may have changed. */
    boolean hasOtherResult(StateDigest digest) {
        Object[] values = kept.get();
        return values == null || (values[values.length - 1] != null && digest.of(values[values.length - 1]) != output);
    }

    long digestOfInput(StateDigest digest) {
        long hash = numbers;
        for (Object operand : operands) {
            hash = StateDigest.mix(hash, digest.of(operand));
        }
        return hash;
    }

    /** Other objects than values must be identical, because tests often use several that are equal by chance. */
    boolean hasInputOf(WatchedCall other) {
        Object[] earlier = input == other.input ? other.kept.get() : null;
        boolean same = earlier != null && operands.length + 1 == earlier.length;
        for (int i = 0; same && i < operands.length; i++) {
            Object operand = operands[i];
            same = operand == earlier[i]
                    || (operand instanceof String && operand.equals(earlier[i]))
                    || operand instanceof Number
                    || operand instanceof Object[];
        }
        return same;
    }

    /** The outermost call around this one that does not enclose the other too; this one if there is none. */
    WatchedCall apartFrom(WatchedCall other) {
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
