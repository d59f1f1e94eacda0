package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostageInside;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSeeds;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageSuspendCall;
import dev.postage.agent.boot.PostageTest;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.collect.classes.CodeLocation;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.rows.CodeCountsBuilder;
import dev.postage.agent.collect.rows.InvocationStatistics;
import dev.postage.agent.collect.rows.RowRegistry;
import dev.postage.agent.collect.rows.SuspendedInvocation;
import dev.postage.agent.collect.rows.TestRun;
import dev.postage.agent.collect.snapshot.SnapshotRecorder;
import dev.postage.agent.collect.snapshot.TaskWait;
import dev.postage.agent.collect.totals.BackgroundMeters;
import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.InvocationDetails;
import dev.postage.agent.collect.totals.SheetPool;
import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.UncountedCode;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.sites.SiteRegistry;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the cost of each invocation of a test or delivery point. A thread that enters one gets empty counters; when
 * it leaves, they are read and added to its previous ones. A nested invocation therefore counts for both rows, unless
 * the outer one is a container of tests. Recursion is part of the outermost invocation. Thread-safe.
 */
public final class InvocationCosts {
    private static final String OVERFLOWED = "it overflowed the stack";
    private static final String ADVICE = " (if it passes without the agent, raise -Xss)";

    public final SetUpCosts setUps;
    public final BackgroundMeters background;

    private final SiteRegistry registry;
    private final ClassOrigins origins;
    private final CounterTotals sums;
    private final RowRegistry rowRegistry;
    private final boolean skipsFailures;
    private final SheetPool sheets = new SheetPool();

    /** Set before counting begins. */
    private Optional<RequestCosts> requests = Optional.empty();

    private Optional<RunningTests> progress = Optional.empty();

    /** Runs of suspend functions that have their result while one of their slices is still running. */
    private final List<SuspendedInvocation> finishing = new ArrayList<>();

    /** @param skipsFailures whether a run that throws is left out */
    public InvocationCosts(
            Instrumentation vm,
            SiteRegistry registry,
            CoverageLog coverage,
            ClassOrigins origins,
            boolean skipsFailures) {
        this.skipsFailures = skipsFailures;
        this.registry = registry;
        this.origins = origins;
        this.sums = new CounterTotals(vm, registry, coverage, origins);
        this.rowRegistry = new RowRegistry(registry, origins, sums.width());
        this.setUps = new SetUpCosts(sums, new RowRegistry(registry, origins, sums.width()));
        this.background = sums.background;
    }

    /**
     * Makes each call of a delivery point a request, which owns the work that it hands over.
     *
     * @param rowsAsThreads whether snapshots list each row as a thread even without call paths
     */
    public RequestCosts trackRequests(SnapshotRecorder recorder, boolean rowsAsThreads, LiveSnapshots snapshots) {
        requests = Optional.of(new RequestCosts(sums, rowRegistry, recorder, rowsAsThreads, snapshots));
        return requests.get();
    }

    /** Reports each test that begins or ends. To be called before counting begins. */
    public void showProgress(RunningTests running) {
        progress = Optional.of(running);
    }

    /** Gives requests a moment to end before the counters are read. */
    public void awaitIdle(boolean atMark) {
        TaskWait.await();
        if (requests.isPresent()) {
            requests.get().awaitIdle(atMark);
        }
    }

    /** The test method at this slot of the class's page has this name in its source code. */
    public void named(int classNumber, int method, String name) {
        rowRegistry.named(classNumber, method, name);
    }

    /** The current thread enters a delivery point; {@code self} may be null, and {@code call} is unless it is a suspend function. */
    public void enters(
            PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call, boolean delivery) {
        boolean inRow = delivery && requests.isPresent();
        InvocationStatistics lambda = inRow ? rowRegistry.lambdaListener(classNumber, method) : null;
        InvocationStatistics statistics =
                lambda != null ? lambda : rowRegistry.statistics(classNumber, method, self, call);
        if (statistics != null) {
            CodeLocation location = origins.of(classNumber);
            if (location != null
                    && !location.own
                    && (self == null || self.getClass().getName().equals(statistics.declaringClass()))) {
                // a program that is run from any jar; an inherited test may come from a library
                sums.buffers.markAsOwn(location);
            }
            if (delivery) {
                statistics.kind = ServiceCounts.Kind.LISTENER;
            }
            enters(state, classNumber, statistics, call);
        }
    }

    /** The current thread enters a method that is a test only if its receiver says so. */
    public void entersGenerated(PostageThread state, int classNumber, int method, Object self) {
        InvocationStatistics statistics = null;
        try {
            statistics = rowRegistry.generated(classNumber, method, self);
        } finally {
            if (statistics != null) {
                enters(state, classNumber, statistics, null);
            } else if (state.currentInvocation != null) {
                // the method will report its end, which must not end the enclosing invocation
                state.currentInvocation = new PostageExecution(null, state.currentInvocation);
            }
        }
    }

    private void enters(
            PostageThread state, int classNumber, InvocationStatistics statistics, PostageSuspendCall call) {
        if (statistics.kind == ServiceCounts.Kind.TEST && call == null) {
            state.runsTests = true;
        }
        if (PostageSeeds.on && statistics.kind == ServiceCounts.Kind.TEST && (call == null || call.cost == null)) {
            PostageSeeds.restart(state, statistics.nextSeed());
        }
        if (requests.isPresent() && requests.get().entersRow(state, statistics, call != null)) {
            return;
        }
        PostageExecution execution = new PostageExecution(statistics, state.currentInvocation);
        if (state.callTree != null && state.currentInvocation == null) {
            state.pathTracker.beginsRow(execution);
        }
        if (isInside(state, statistics)) {
            state.currentInvocation = execution;
            return;
        }
        boolean inContainer = execution.around == null && state.setUp != null && state.setUp.container;
        if (state.callTree == null && (inContainer || classNumber == PostageSuspendCall.LAMBDA_TEST)) {
            execution.separate = true;
            execution.interruptedSetUp = state.setUp;
            state.setUp = null;
        }
        boolean nested = execution.around != null
                && !execution.separate
                && !(execution.around instanceof PostageSlice slice && slice.test != null);
        if (nested) {
            statistics.nested = true;
        }
        if (call != null) {
            execution.call = call;
            SuspendedInvocation run = run(call, statistics);
            run.sliceBegins();
            execution.test = run.test;
        } else {
            execution.test = testRun(statistics, nested ? (TestRun) PostageTest.of(state) : null, false);
        }
        if (progress.isPresent() && statistics.kind == ServiceCounts.Kind.TEST && call == null) {
            progress.get().begins(execution, statistics.name());
        }
        startCounting(state, classNumber, execution);
    }

    /** Null unless the row is a test whose work is followed to other threads. */
    private TestRun testRun(InvocationStatistics statistics, TestRun caller, boolean suspends) {
        return requests.isPresent() && statistics.kind == ServiceCounts.Kind.TEST && !PostageInside.on
                ? new TestRun(statistics, caller, suspends)
                : null;
    }

    private void startCounting(PostageThread state, int classNumber, PostageExecution execution) {
        if (state.callTree != null) {
            // a slice of a suspend function may begin in any continuation
            execution.firstClass =
                    execution.call == null ? state.pathTracker.firstClass(classNumber) : CounterTotals.ALL_CLASSES;
            execution.counted = sums.of(state.pathTracker.tree, execution.firstClass);
        } else {
            sheets.lend(state, execution);
        }
        state.currentInvocation = execution;
    }

    private synchronized SuspendedInvocation run(PostageSuspendCall call, InvocationStatistics statistics) {
        if (call.cost == null) {
            call.cost = new SuspendedInvocation(statistics, testRun(statistics, null, true));
        }
        return (SuspendedInvocation) call.cost;
    }

    private static boolean isInside(PostageThread state, InvocationStatistics statistics) {
        for (PostageExecution inside = state.currentInvocation; inside != null; inside = inside.around) {
            if (inside.statistics == statistics) {
                return true;
            }
        }
        return false;
    }

    /** The current thread leaves the innermost delivery point. */
    public void leaves(PostageThread state, boolean thrown) {
        PostageExecution execution = state.currentInvocation;
        if (state.callTree != null && execution.around == null && execution != state.requestSlice) {
            state.pathTracker.endsRow(execution);
        }
        if (execution instanceof PostageSlice slice) {
            requests.orElseThrow().leave(state, slice, thrown);
        } else if (execution.counted != null) {
            InvocationCost cost =
                    sums.of(state.pathTracker.tree, execution.firstClass).minus((InvocationCost) execution.counted);
            state.currentInvocation = execution.around;
            add(execution, cost, thrown);
        } else if (execution.sheet != null) {
            add(execution, collect(state, execution), thrown);
        } else {
            state.currentInvocation = execution.around;
        }
        if (progress.isPresent() && !(execution instanceof PostageSlice)) {
            progress.get().ends(execution);
        }
        if (execution.test != null && execution.statistics != null) {
            requests.orElseThrow().tests.settleWaiting();
        }
        if (thrown && execution.overflow != null && execution.statistics instanceof InvocationStatistics statistics) {
            statistics.adviseOnStackSize();
        }
    }

    /** Reads the counters of an invocation that has ended, and moves them to the enclosing one or to the thread. */
    private InvocationCost collect(PostageThread state, PostageExecution execution) {
        PostagePages.use(state, null);
        state.currentInvocation = execution.around;
        if (execution.separate) {
            state.setUp = execution.interruptedSetUp;
        }
        try {
            boolean outermost = execution.outerSheet == null || execution.separate;
            InvocationCost cost =
                    sums.drain(execution.sheet, outermost ? SheetPool.inRows(state) : execution.outerSheet);
            sheets.takeBack(execution);
            return cost;
        } finally {
            PostagePages.use(state, execution.outerSheet);
        }
    }

    /** Adds what the thread has noticed during an invocation to its cost. */
    static InvocationCost observed(PostageExecution execution, InvocationCost counted, boolean thrown) {
        if (execution.overflow == null && execution.uncounted == null && execution.arguments == 0) {
            return counted;
        }
        String uncounted = execution.uncounted == null ? "" : UncountedCode.PROBLEM + execution.uncounted;
        String problem = execution.overflow == null ? uncounted : thrown ? OVERFLOWED + ADVICE : OVERFLOWED;
        return counted.with(
                counted.details.plus(new InvocationDetails(execution.arguments, problem, execution.overflow), 1));
    }

    private synchronized void add(PostageExecution execution, InvocationCost counted, boolean thrown) {
        InvocationCost cost = observed(execution, counted, thrown);
        TestSlices.leaveOut(execution, counted);
        // like a disabled test, a skipped one has no cost to compare
        boolean skipped = thrown && (skipsFailures || Libraries.skipsTest(execution.lastThrown));
        if (execution.call != null) {
            if (((SuspendedInvocation) execution.call.cost).sliceEnds(cost)) {
                finishing.remove(execution.call.cost);
            }
        } else if (execution.test instanceof TestRun run) {
            if (skipped) {
                run.skip();
            } else {
                run.finish(cost, thrown);
            }
        } else if (!skipped) {
            ((InvocationStatistics) execution.statistics).add(cost, thrown);
        }
    }

    /** A call of a suspend function has its result. */
    public synchronized void completes(PostageSuspendCall call, boolean thrown) {
        if (call.container && call.cost instanceof SuspendedInvocation run) {
            run.statistics().container = true;
        }
        if (call.body != null && call.cost instanceof SuspendedInvocation run) {
            run.statistics().bodyIn(call.body);
        }
        if (call.cost instanceof SuspendedInvocation run && !run.completes(thrown)) {
            finishing.add(run);
        }
    }

    /**
     * The rows that have completed at least once.
     *
     * @param counts sorted by name
     * @param code empty if there is no row
     */
    record Result(List<PointCounts> counts, Optional<CodeCounts> code, Optional<ServiceCounts> service) {}

    /** @param running whether the JVM keeps running */
    Result result(boolean running) {
        if (!running) {
            reportFinishing();
        }
        long nowMs = System.currentTimeMillis();
        List<ServiceCounts.Row> rows = new ArrayList<>();
        List<PointCounts> counts = new ArrayList<>();
        CodeCountsBuilder code = new CodeCountsBuilder(registry, origins, sums.methods);
        for (InvocationStatistics statistics : rowRegistry.all()) {
            statistics.addTo(counts, rows, code);
        }
        setUps.addTo(code);
        return new Result(
                counts,
                counts.isEmpty() ? Optional.empty() : Optional.of(code.build(background.total())),
                requests.isEmpty() ? Optional.empty() : requests.get().counts(rows, nowMs, running));
    }

    private synchronized void reportFinishing() {
        for (SuspendedInvocation run : finishing) {
            run.report();
        }
        if (requests.isPresent()) {
            requests.get().tests.settleAbandoned();
        }
    }
}
