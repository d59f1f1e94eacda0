package dev.postage.agent.collect.rows;

import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.counts.HandlerRow;

/**
 * Gives the slices of one request to the handlers that it enters. A handler in the initial slice gets them all. Any
 * other gets its own, and the later slices without a handler. It gets the initial one only if responses wait for it,
 * because that slice may otherwise be in its row before the handler begins. Guarded by the request.
 */
public final class HandlerShares {

    private static final int MOST_HANDLERS = 31;

    private static final class Share {
        private String handler;
        private boolean delivery;
        private boolean awaited;
        private int bit;
        private Share next;

        /** Its slices that are in no row yet; null for none. */
        private InvocationCost waiting;

        private InvocationStatistics row;
        private RunTotals run;
    }

    private Share first;
    private int size;
    private int inInitialSlice;

    /** The slices of all handlers that are in no row yet; null for none. */
    private InvocationCost common;

    private InvocationCost initial;

    /**
     * A slice enters a handler. Returns how many different ones the request has entered.
     *
     * @param delivery whether the user has named it
     */
    public int enter(PostageSlice slice, String handler, boolean delivery) {
        Share share = first;
        while (share != null && !share.handler.equals(handler)) {
            share = share.next;
        }
        if (share == null && size < MOST_HANDLERS) {
            share = new Share();
            share.handler = handler;
            share.bit = 1 << size++;
            share.next = first;
            first = share;
        }
        if (share != null) {
            share.delivery |= delivery;
            slice.enteredHandlers |= share.bit;
            inInitialSlice |= slice.initial ? share.bit : 0;
        }
        return size;
    }

    /** The request finishes outside its initial slice, which shows that it has waited for the handlers so far. */
    public void finishesLater() {
        for (Share share = first; share != null; share = share.next) {
            share.awaited = true;
        }
    }

    /** A slice has ended. */
    public void add(PostageSlice slice, InvocationCost cost) {
        if (slice.initial) {
            initial = cost;
            return;
        }
        if (isCommon(slice)) {
            common = InvocationCost.sum(common, cost);
            return;
        }
        for (Share share = first; share != null; share = share.next) {
            if (owns(share, slice)) {
                share.waiting = InvocationCost.sum(share.waiting, cost);
            }
        }
    }

    /** Adds the slices so far to the handlers' rows, once the request is in its own. */
    public void addTo(InvocationStatistics parent, int messages) {
        synchronized (parent.split) {
            for (Share share = first; share != null; share = share.next) {
                if (share.row == null) {
                    share.row = parent.split.row(parent, share.handler, share.next == null, share.delivery);
                    share.run = share.row.addRequest(InvocationCost.zero(parent.width()), null, messages, false);
                    // a quick handler may be done before the initial slice, so one such request decides for all
                    share.row.awaited |= share.awaited;
                    share.awaited = share.row.awaited;
                }
                InvocationCost cost = InvocationCost.sum(share.waiting, common);
                cost = ownsInitial(share) ? InvocationCost.sum(cost, initial) : cost;
                if (cost != null) {
                    share.row.grow(share.run, cost, null);
                }
                share.waiting = null;
            }
        }
        common = null;
        initial = null;
        if (messages > 1) {
            parent.split.sawBatch();
        }
    }

    /** What follows the row in the name of the thread that keeps a slice's counters. */
    public String threadSuffix(PostageSlice slice) {
        String suffix = "";
        for (Share share = first; share != null; share = share.next) {
            if (share.row != null && owns(share, slice)) {
                suffix = HandlerRow.SEPARATOR + share.handler + suffix;
            }
        }
        return suffix;
    }

    private boolean owns(Share share, PostageSlice slice) {
        return slice.initial
                ? ownsInitial(share)
                : isCommon(slice) || ((slice.enteredHandlers | inInitialSlice) & share.bit) != 0;
    }

    private boolean ownsInitial(Share share) {
        return share.awaited || (inInitialSlice & share.bit) != 0;
    }

    private static boolean isCommon(PostageSlice slice) {
        return !slice.initial && slice.enteredHandlers == 0;
    }
}
