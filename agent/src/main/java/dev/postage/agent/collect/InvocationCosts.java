package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSuspendCall;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.library.LambdaTest;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.SiteRegistry;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Measures the cost of each invocation of a test or delivery point. A thread that enters one gets empty counters; when
 * it leaves, they are read and added to its previous ones. A nested invocation therefore counts for both points, and
 * recursion is part of the outermost invocation. Thread-safe.
 */
public final class InvocationCosts {
    private final SiteRegistry registry;
    private final CounterTotals sums;
    private final Map<Place, InvocationStatistics> places = new HashMap<>();

    /** Source names that differ from JVM names, by place in the declaring class. */
    private final Map<Place, String> sourceNames = new HashMap<>();

    /** By name, in the order in which they are written. Several class loaders may define the same class. */
    private final Map<String, InvocationStatistics> points = new TreeMap<>();

    /** Runs of suspend functions that have their result while one of their slices is still running. */
    private final List<SuspendedInvocation> finishing = new ArrayList<>();

    public InvocationCosts(Instrumentation vm, SiteRegistry registry, CoverageLog coverage) {
        this.registry = registry;
        this.sums = new CounterTotals(vm, registry, coverage);
    }

    /**
     * Identifies a test or delivery point.
     *
     * @param method its first slot in the page of its class
     * @param className the class of the receiver; empty for the declaring class
     */
    private record Place(int classNumber, int method, String className) {}

    /** The test method at this slot of the class's page has this name in its source code. */
    public synchronized void named(int classNumber, int method, String name) {
        sourceNames.put(new Place(classNumber, method, ""), name);
    }

    /** The current thread enters a delivery point; {@code self} may be null, and {@code call} is unless it is a suspend function. */
    public void enters(PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call) {
        InvocationStatistics point = point(classNumber, method, self, call);
        if (point == null) {
            return;
        }
        PostageExecution execution = new PostageExecution(point, state.execution);
        if (state.tree != null && state.execution == null) {
            state.paths.beginsPoint(execution);
        }
        if (isInside(state, point)) {
            state.execution = execution;
            return;
        }
        if (call != null) {
            execution.call = call;
            run(call, point).sliceBegins();
        }
        if (state.tree != null) {
            execution.counted = counted(state);
        } else {
            execution.before = PostagePages.setAside(state);
        }
        state.execution = execution;
    }

    private synchronized SuspendedInvocation run(PostageSuspendCall call, InvocationStatistics point) {
        if (call.cost == null) {
            call.cost = new SuspendedInvocation(point);
        }
        return (SuspendedInvocation) call.cost;
    }

    private static boolean isInside(PostageThread state, InvocationStatistics point) {
        for (PostageExecution inside = state.execution; inside != null; inside = inside.around) {
            if (inside.point == point) {
                return true;
            }
        }
        return false;
    }

    /** The current thread leaves the innermost delivery point. */
    public void leaves(PostageThread state, boolean thrown) {
        PostageExecution execution = state.execution;
        if (state.tree != null && execution.around == null) {
            state.paths.endsPoint(execution);
        }
        if (execution.counted != null) {
            InvocationCost cost = counted(state).minus((InvocationCost) execution.counted);
            state.execution = execution.around;
            add(execution, cost, thrown);
        } else if (execution.before != null) {
            InvocationCost cost = sums.of(state.counts);
            state.execution = execution.around;
            PostagePages.putBack(state, execution.before);
            add(execution, cost, thrown);
        } else {
            state.execution = execution.around;
        }
    }

    private synchronized void add(PostageExecution execution, InvocationCost cost, boolean thrown) {
        if (execution.call == null) {
            ((InvocationStatistics) execution.point).add(cost, thrown);
        } else if (((SuspendedInvocation) execution.call.cost).sliceEnds(cost)) {
            finishing.remove(execution.call.cost);
        }
    }

    /** A call of a suspend function has its result. */
    public synchronized void completes(PostageSuspendCall call, boolean thrown) {
        if (call.body != null && call.cost instanceof SuspendedInvocation run) {
            run.point().bodyIn(call.body);
        }
        if (call.cost instanceof SuspendedInvocation run && !run.completes(thrown)) {
            finishing.add(run);
        }
    }

    private InvocationCost counted(PostageThread state) {
        return sums.of(CallTreeSnapshot.pages(state.tree));
    }

    /** Null for a lambda test that is counted as an annotated method instead. */
    private InvocationStatistics point(int classNumber, int method, Object self, PostageSuspendCall call) {
        if (classNumber != PostageSuspendCall.LAMBDA_TEST) {
            return point(
                    classNumber, method, self == null ? "" : self.getClass().getName());
        }
        if (call.cost instanceof SuspendedInvocation run) {
            return run.point();
        }
        Optional<LambdaTest> test = Libraries.LAMBDA_TESTS.describe(self);
        return test.isEmpty() ? null : lambdaTestPoint(test.get());
    }

    private synchronized InvocationStatistics lambdaTestPoint(LambdaTest test) {
        String key = test.className() + "#lambda " + test.path();
        if (!points.containsKey(key)) {
            MethodName body = new MethodName(test.className(), test.method(), test.descriptor());
            points.put(key, new InvocationStatistics(test.className(), body, test.path(), sums.width()));
        }
        return points.get(key);
    }

    private synchronized InvocationStatistics point(int classNumber, int method, String className) {
        Place place = new Place(classNumber, method, className);
        InvocationStatistics known = places.get(place);
        if (known == null) {
            MethodName name = name(place);
            String type = className.isEmpty() ? name.className() : className;
            String key = type + '#' + name.name() + name.descriptor();
            known = points.get(key);
            if (known == null) {
                known = new InvocationStatistics(
                        type,
                        name,
                        sourceNames.getOrDefault(new Place(classNumber, method, ""), name.name()),
                        sums.width());
                points.put(key, known);
            }
            places.put(place, known);
        }
        return known;
    }

    private MethodName name(Place place) {
        ClassSites sites = registry.entry(place.classNumber()).sites();
        for (MethodSite method : sites.methods()) {
            if (method.slot() == place.method()) {
                return new MethodName(sites.className(), method.name(), method.descriptor());
            }
        }
        throw new IllegalStateException("no method at slot " + place.method() + " of " + sites.className());
    }

    /** The points that have completed at least once, sorted by name. */
    synchronized List<PointCounts> counts() {
        for (SuspendedInvocation run : finishing) {
            run.report();
        }
        List<PointCounts> counts = new ArrayList<>();
        for (InvocationStatistics point : points.values()) {
            PointCounts found = point.counts();
            if (found.runs() > 0) {
                counts.add(found);
            }
        }
        return counts;
    }
}
