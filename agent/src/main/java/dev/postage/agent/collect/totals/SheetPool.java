package dev.postage.agent.collect.totals;

import dev.postage.agent.boot.PostageBuffers;
import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.boot.PostageMethodMeter;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;

/** Lends sheets. The one that came back last goes out first, because its pages are the likeliest to be in a cache. Thread-safe. */
public final class SheetPool {

    private final PostageSheet[] free = new PostageSheet[64];
    private int size;

    /** Makes the current thread count on an empty sheet, as part of an invocation that is about to begin. */
    public void lend(PostageThread state, PostageExecution execution) {
        PostageSheet sheet = take();
        for (PostageSheet part : sheet.parts()) {
            part.fit();
            PostageBuffers.lend(part);
        }
        if (PostageMethodCosts.on) {
            PostageMethodMeter outer = state.currentInvocation == null || execution.separate ? null : state.methodMeter;
            MethodMeters.attach(sheet, outer, execution instanceof PostageSlice);
        }
        execution.outerSheet = state.sheet;
        execution.sheet = sheet;
        PostagePages.use(state, sheet);
    }

    private synchronized PostageSheet take() {
        if (size == 0) {
            return new PostageSheet(true);
        }
        PostageSheet sheet = free[--size];
        free[size] = null;
        return sheet;
    }

    /** Takes back the drained sheet of an invocation. After a stack overflow, a method that is still running may hold its pages. */
    public synchronized void takeBack(PostageExecution execution) {
        PostageSheet[] parts = execution.sheet.parts();
        for (int i = parts.length - 1; i >= 0; i--) {
            PostageBuffers.takeBack(parts[i]);
        }
        if (size < free.length && execution.overflow == null) {
            free[size++] = execution.sheet;
        }
    }

    /** Where the current thread keeps the counts of its outermost tests and listeners. */
    public static PostageSheet inRows(PostageThread state) {
        if (state.endedInvocations == null) {
            state.endedInvocations = new PostageSheet(false);
        }
        return state.endedInvocations;
    }
}
