package dev.postage.agent.collect;

import static dev.postage.agent.collect.totals.InvocationCost.sum;

import dev.postage.agent.boot.PostageHandlers;
import dev.postage.agent.boot.PostageRequest;
import dev.postage.agent.boot.PostageRequests;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.collect.rows.HandlerShares;
import dev.postage.agent.collect.rows.InvocationStatistics;
import dev.postage.agent.collect.rows.RunTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.library.request.Request;
import java.util.ArrayList;
import java.util.List;

/** Adds up the slices of one request. Until its row is known they wait here, and from then on they go straight to that row. Thread-safe. */
final class TrackedRequest extends PostageRequest implements Request {

    /** A client can make up any other method, and with it any number of rows. */
    private static final List<String> HTTP_METHODS =
            List.of("GET", "POST", "PUT", "DELETE", "PATCH", "HEAD", "OPTIONS", "TRACE", "CONNECT", "QUERY");

    private static final int LONGEST_ROUTE = 300;

    private final RequestCosts costs;
    private final ServiceCounts.Kind kind;
    private String method;
    private String route;
    private int precedence;
    private int messages = 1;
    private volatile boolean failed;
    private volatile Object attachment;

    /** The slice in which it finished, until that has ended. */
    private PostageSlice finishing;

    private InvocationStatistics row;
    private boolean nested;

    /** Its totals in the row; null until it has been added. */
    private RunTotals run;

    /** The slices that are waiting: their cost, the part that was handed over, and those that keep their counters. Each may be null. */
    private InvocationCost waiting;

    private InvocationCost waitingHandedOver;
    private List<PostageSlice> waitingCounters;

    private final HandlerShares handlers = new HandlerShares();

    /** A readiness probe gives its handlers no rows. It still enters them, so that their callbacks are known as such. */
    private final boolean beforeLoad = PostageHandlers.starting;

    /** The method of the last handler that it has entered; empty before the first. */
    volatile String handlerMethod = "";

    /** @param row the row of a delivery point; null if a framework will name it */
    TrackedRequest(RequestCosts costs, ServiceCounts.Kind kind, InvocationStatistics row) {
        this.costs = costs;
        this.kind = kind;
        this.row = row;
    }

    @Override
    public synchronized void httpMethod(String name) {
        if (method == null && name != null) {
            method = HTTP_METHODS.contains(name) ? name : "OTHER";
        }
    }

    @Override
    public synchronized boolean acceptsRoute(int itsPrecedence) {
        return itsPrecedence > precedence;
    }

    @Override
    public synchronized void route(String name, int itsPrecedence) {
        if (name != null && acceptsRoute(itsPrecedence)) {
            route = name.length() > LONGEST_ROUTE ? name.substring(0, LONGEST_ROUTE) : name;
            precedence = itsPrecedence;
        }
    }

    @Override
    public synchronized void messages(int count) {
        messages = count < 1 ? messages : count;
    }

    @Override
    public void fail() {
        failed = true;
    }

    @Override
    public void streaming(boolean underWay) {
        streaming = underWay;
    }

    @Override
    public void own(Object object) {
        PostageRequests.owners.put(object, this, false);
    }

    @Override
    public void attach(Object value) {
        attachment = isFinished() ? null : value;
    }

    @Override
    public Object attachment() {
        return attachment;
    }

    @Override
    public synchronized void finish() {
        if (isFinished()) {
            return;
        }
        markFinished();
        attachment = null;
        PostageThread state = PostageThreads.current().primaryCounters;
        if (state.request() != this || !state.requestSlice.initial) {
            handlers.finishesLater();
        }
        if (state.request() == this && !state.requestSlice.wholeThread) {
            finishing = state.requestSlice;
        } else {
            add(InvocationCost.zero(costs.sums.width()), null);
        }
    }

    /** See {@link HandlerShares#enter}. */
    synchronized void enters(PostageSlice slice, String handler, boolean delivery) {
        // a listener that the user names has its row already
        handlersEntered = handlers.enter(slice, handler, delivery && !handler.equals(row == null ? route : row.name()));
    }

    /**
     * A slice has ended.
     *
     * @param inTest whether it also counts towards a test
     * @param withCounters whether its counters go to the thread of the row
     */
    synchronized void add(PostageSlice slice, InvocationCost cost, boolean inTest, boolean withCounters) {
        nested |= inTest;
        handlers.add(slice, cost);
        finishing = finishing == slice ? null : finishing;
        if (withCounters) {
            waitingCounters = waitingCounters == null ? new ArrayList<>() : waitingCounters;
            waitingCounters.add(slice);
        }
        add(cost, slice.initial ? null : cost.recurring());
    }

    private void add(InvocationCost cost, InvocationCost handedOver) {
        boolean over = isFinished() && finishing == null;
        if (run != null) {
            row.grow(run, cost, handedOver);
        } else if (over && (row != null || method != null || route != null)) {
            addToRow(sum(waiting, cost), sum(waitingHandedOver, handedOver));
        } else {
            costs.changeIncomplete(cost, true);
            waiting = sum(waiting, cost);
            waitingHandedOver = sum(waitingHandedOver, handedOver);
        }
        // a request on a test's thread is judged with that test
        if (run != null && !failed && !nested && !beforeLoad && kind != ServiceCounts.Kind.JOB) {
            handlers.addTo(row, messages);
        }
        if (over && waitingCounters != null) {
            for (PostageSlice slice : waitingCounters) {
                costs.threads.add(run == null ? ServiceCounts.INCOMPLETE : threadOf(slice), List.of(slice));
            }
            waitingCounters = null;
        }
    }

    private String threadOf(PostageSlice slice) {
        return ServiceCounts.THREAD_PREFIX + row.name() + (costs.rowsAsThreads ? handlers.threadSuffix(slice) : "");
    }

    private void addToRow(InvocationCost cost, InvocationCost handedOver) {
        if (row == null) {
            String path = route == null ? NO_ROUTE : route;
            row = costs.rowRegistry.row(
                    kind, method == null ? path : method.concat(" ").concat(path), failed);
        }
        if (nested) {
            row.nested = true;
        }
        run = row.addRequest(cost, handedOver, messages, failed);
        if (waiting != null) {
            costs.changeIncomplete(waiting, false);
        }
        waiting = null;
        waitingHandedOver = null;
    }
}
