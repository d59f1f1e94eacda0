package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageHandlers;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageRequest;
import dev.postage.agent.boot.PostageRequests;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.collect.rows.BackgroundCosts;
import dev.postage.agent.collect.rows.InvocationStatistics;
import dev.postage.agent.collect.rows.RowRegistry;
import dev.postage.agent.collect.snapshot.RequestThreads;
import dev.postage.agent.collect.snapshot.SnapshotRecorder;
import dev.postage.agent.collect.totals.CodeUse;
import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.InvocationDetails;
import dev.postage.agent.collect.totals.SheetPool;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.library.request.Request;
import java.util.List;
import java.util.Optional;

/**
 * Measures the slices of requests. A slice that interrupts another is not part of it, so requests never mix. But a test
 * still pays for everything that runs on its thread. Thread-safe; callers must be muted.
 */
public final class RequestCosts {

    private static final long LONGEST_WAIT_NS = 2_000_000_000L;
    private static final long QUIET_MS = 50;

    final CounterTotals sums;
    final RowRegistry rowRegistry;
    final RequestThreads threads;
    final TestSlices tests;
    private final BackgroundCosts background;
    final boolean rowsAsThreads;
    private final LiveSnapshots snapshots;

    /** Tasks tend to need far fewer pages than the slices that begin requests. */
    private final SheetPool initialSheets = new SheetPool();

    private final SheetPool laterSheets = new SheetPool();
    private volatile long sinceMs;
    private volatile boolean sliceEnded;
    private InvocationCost incomplete;

    /** @param rowsAsThreads whether snapshots list each row as a thread even without call paths */
    RequestCosts(
            CounterTotals sums,
            RowRegistry rowRegistry,
            SnapshotRecorder recorder,
            boolean rowsAsThreads,
            LiveSnapshots snapshots) {
        this.sums = sums;
        this.rowRegistry = rowRegistry;
        this.threads = recorder.withRequests(rowsAsThreads);
        this.tests = new TestSlices(sums, threads);
        this.background = new BackgroundCosts(sums, recorder.ended);
        this.rowsAsThreads = rowsAsThreads;
        this.snapshots = snapshots;
        this.incomplete = InvocationCost.zero(sums.width());
    }

    /**
     * The current thread begins a request.
     *
     * @param statistics its delivery point, or null
     */
    TrackedRequest begin(PostageThread state, ServiceCounts.Kind kind, InvocationStatistics statistics) {
        if (sinceMs == 0) {
            endStartup();
        }
        TrackedRequest request = new TrackedRequest(this, kind, statistics);
        request.guessed = kind == ServiceCounts.Kind.HANDLER;
        HookedCall.begun(state, request);
        PostageSlice slice = new PostageSlice(state, request, statistics);
        slice.initial = true;
        enter(state, slice);
        return request;
    }

    /** The current thread enters a test or delivery point. Returns whether that has begun a request. */
    boolean entersRow(PostageThread state, InvocationStatistics statistics, boolean suspends) {
        if (statistics.kind == ServiceCounts.Kind.TEST) {
            snapshots.testBegins();
            PostageRequests.following = true;
            tests.settleWaiting();
            return false;
        }
        if (suspends || (state.request() != null && !state.request().guessed)) {
            endStartup();
            // under load, a row needs counters of its own, which a nested row lacks
            if (rowsAsThreads && PostageRequests.splitsRows && state.request() instanceof TrackedRequest request) {
                request.enters(state.requestSlice, statistics.name(), true);
            }
            return false;
        }
        begin(state, statistics.kind, statistics);
        return true;
    }

    private synchronized void endStartup() {
        if (sinceMs == 0) {
            PostageRequests.serving = true;
            PostageRequests.following = true;
            background.endStartup();
            sinceMs = System.currentTimeMillis();
            snapshots.firstRequest();
        }
    }

    /** Resumes a request or test on the current thread. */
    PostageSlice resume(PostageThread state, PostageRequest request) {
        PostageSlice slice = new PostageSlice(state, request, null);
        enter(state, slice);
        if (slice.test != null) {
            tests.begun();
        }
        return slice;
    }

    private void enter(PostageThread state, PostageSlice slice) {
        state.allocatedBytesUnknown |= slice.statistics == null || rowsAsThreads;
        if (state.callTree == null) {
            sheets(slice).lend(state, slice);
        }
        slice.begin(state);
    }

    private SheetPool sheets(PostageSlice slice) {
        return slice.initial ? initialSheets : laterSheets;
    }

    /** The current thread ends its innermost slice. */
    void leave(PostageThread state, PostageSlice slice, boolean thrown) {

        try {
            if (slice.statistics != null) {
                finishDelivery((TrackedRequest) slice.request, thrown);
            }
            if (slice.sheet != null) {
                PostagePages.use(state, null);
            }
            if (slice.test == null ? slice.isBackground() : !tests.ended(state, slice)) {
                addToThread(state, slice);
            } else if (slice.request instanceof TrackedRequest request) {
                charge(state, slice, request, thrown);
            } else if (slice.sheet != null) {
                sheets(slice).takeBack(slice);
            }
        } finally {
            if (slice.test == null) {
                sliceEnded = true;
            }
            slice.end(state);
            if (slice.sheet != null) {
                PostagePages.use(state, slice.outerSheet);
            }
        }
    }

    private static void finishDelivery(Request request, boolean thrown) {
        if (thrown) {
            request.fail();
        }
        request.finish();
    }

    private void addToThread(PostageThread state, PostageSlice slice) {
        if (slice.tree != null) {
            outermost(slice).outerPaths.adoptWithoutPaths(slice.tree);
            return;
        }
        if (outermost(slice).around != null) {
            drainToThread(state, slice);
        } else {
            for (PostageSheet part : slice.sheet.parts()) {
                PostagePages.move(state, part);
            }
        }
        sums.background.adopt(slice, CodeUse.NONE);
        if (slice.adopted) {
            slice.sheet.ownMeter.ended = true;
        }
        sheets(slice).takeBack(slice);
    }

    private void charge(PostageThread state, PostageSlice slice, TrackedRequest request, boolean thrown) {
        boolean inTest = outermost(slice).around != null;
        // the marks of deliveries compare real threads, and a program with a guessed handler may not be a service at
        // all
        boolean staysOnThread = inTest
                || (!rowsAsThreads
                        && (slice.statistics != null || request.guessed || PostageDeliveries.takesSnapshots));
        boolean withCounters = !staysOnThread && (rowsAsThreads || slice.tree != null);
        InvocationCost cost;
        if (slice.tree != null) {
            cost = readPaths(state, slice, staysOnThread);
        } else if (withCounters) {
            cost = sums.of(slice.sheet.pages, slice.sheet.oneTime.pages);
        } else {
            cost = staysOnThread ? drainToThread(state, slice) : drain(slice);
            sheets(slice).takeBack(slice);
        }
        request.add(slice, InvocationCosts.observed(slice, cost, thrown), inTest, withCounters);
    }

    private InvocationCost readPaths(PostageThread state, PostageSlice slice, boolean staysOnThread) {
        if (staysOnThread) {
            // a muted thread's allocations are the agent's already
            long agentBytes = state.agentBytes;
            outermost(slice).outerPaths.adopt(slice.tree);
            state.agentBytes = agentBytes;
        }
        return sums.of(slice.tree, CounterTotals.ALL_CLASSES);
    }

    private InvocationCost drainToThread(PostageThread state, PostageSlice slice) {
        PostageSheet ofTest = outermost(slice).around == null ? null : outermost(slice).outerSheet;
        return sums.drain(slice.sheet, ofTest == null ? SheetPool.inRows(state) : ofTest);
    }

    private InvocationCost drain(PostageSlice slice) {
        PostageSheet target = threads.borrow();
        try {
            return sums.drain(slice.sheet, target);
        } finally {
            threads.giveBack(target);
        }
    }

    private static PostageSlice outermost(PostageSlice innermost) {
        PostageSlice slice = innermost;
        // a test may itself run on a thread that another test has started
        while (slice.interrupted != null && (slice.interrupted.test == null || slice.around == slice.interrupted)) {
            slice = slice.interrupted;
        }
        return slice;
    }

    /** Adds to the cost that is in no row yet, or subtracts from it. */
    synchronized void changeIncomplete(InvocationCost cost, boolean more) {
        InvocationCost plain = cost.with(InvocationDetails.NONE);
        incomplete = more ? incomplete.plus(plain) : incomplete.minus(plain);
    }

    /**
     * Waits until no other thread has worked for a request for a moment, because a server sends its response before it is done.
     *
     * @param atMark whether this is for the mark of a delivery, which can wait for two seconds, rather than for the exit
     */
    void awaitIdle(boolean atMark) {
        if (atMark && !rowsAsThreads) {
            return;
        }
        long deadline = System.nanoTime() + (atMark ? LONGEST_WAIT_NS : LONGEST_WAIT_NS / 10);
        try {
            while ((busyThreads() > 0 || sliceEnded || (!atMark && tests.anyOpen()))
                    && System.nanoTime() - deadline < 0) {
                sliceEnded = false;
                Thread.sleep(QUIET_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static int busyThreads() {
        int busy = 0;
        for (PostageThread state : PostageThreads.all()) {
            PostageSlice slice = state.requestSlice;
            busy += slice != null
                            && slice.test == null
                            // it may serve a connection for as long as that lasts
                            && !slice.request.guessed
                            && !slice.isBackground()
                            && state.thread != Thread.currentThread()
                    ? 1
                    : 0;
        }
        return busy;
    }

    /** Empty if the startup has not ended. */
    Optional<ServiceCounts> counts(List<ServiceCounts.Row> rows, long untilMs, boolean running) {
        if (rowsAsThreads && running) {
            // Postage asks for the first snapshot when the service is ready for its load
            PostageHandlers.starting = false;
            endStartup();
        }
        InvocationCost unassigned;
        synchronized (this) {
            unassigned = incomplete;
        }
        return sinceMs == 0
                ? Optional.empty()
                : Optional.of(new ServiceCounts(
                        sinceMs,
                        Math.max(sinceMs, untilMs),
                        running,
                        busyThreads(),
                        rows,
                        background.rows(unassigned)));
    }
}
