package dev.postage.agent.collect.totals;

import dev.postage.agent.boot.PostageMethodMeter;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import java.util.ArrayList;
import java.util.List;

/** Adds up what the main code's methods cost on threads that work for no test or request. Thread-safe. */
public final class BackgroundMeters {
    private final MethodMeters methods;
    private List<Open> open = new ArrayList<>();
    private int sweepAt = 16;
    private CodeUse ofEnded = CodeUse.NONE;

    /** @param charged the part of its readings that a test has paid for */
    private record Open(PostageMethodMeter meter, CodeUse charged) {}

    BackgroundMeters(MethodMeters methods) {
        this.methods = methods;
    }

    /** Gives the current thread a meter of its own. */
    public void addThread(PostageThread state) {
        state.ownMeter = new PostageMethodMeter();
        state.ownMeter.ofSlice = true;
        add(state.ownMeter, CodeUse.NONE);
        state.methodMeter = state.ownMeter;
    }

    /** Takes over the meter of a slice that has outlived its owner, except for what that owner was charged. */
    public synchronized void adopt(PostageSlice slice, CodeUse charged) {
        if (slice.sheet != null && slice.sheet.ownMeter != null && !slice.adopted) {
            slice.adopted = true;
            add(slice.sheet.ownMeter, charged);
        }
    }

    private synchronized void add(PostageMethodMeter meter, CodeUse charged) {
        open.add(new Open(meter, charged));
        if (open.size() >= sweepAt) {
            List<Open> running = new ArrayList<>();
            for (Open each : open) {
                if (each.meter.ended) {
                    ofEnded = ofEnded.plus(read(each), 1);
                } else {
                    running.add(each);
                }
            }
            open = running;
            sweepAt = 2 * open.size() + 16;
        }
    }

    /** The readings so far, with the calls that have not returned. */
    public synchronized CodeUse total() {
        CodeUse sum = ofEnded;
        for (Open each : open) {
            sum = sum.plus(read(each), 1);
        }
        return sum.plus(methods.repeatedFreeCalls(), 1);
    }

    private CodeUse read(Open each) {
        return methods.read(each.meter, each.meter.withOpenCalls()).plus(each.charged, -1);
    }
}
