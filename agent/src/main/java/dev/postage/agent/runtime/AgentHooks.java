package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageHooks;
import dev.postage.agent.boot.PostageMessages;
import dev.postage.agent.boot.PostageSuspendCall;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageWaits;
import dev.postage.agent.collect.InvocationCosts;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.classes.OwnResources;
import dev.postage.agent.collect.process.AllocatedBytes;
import dev.postage.agent.collect.process.HeapReserve;
import dev.postage.agent.collect.rows.ArgumentDigest;
import dev.postage.agent.collect.snapshot.SnapshotRecorder;
import dev.postage.agent.contact.ContactTracker;
import dev.postage.agent.determinism.MethodOrder;
import dev.postage.agent.heap.LiveMemoryRecorder;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.probe.sql.StatementRegistry;
import dev.postage.agent.startup.IdentityHashCodes;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Implements the callbacks that the boot classes make for rare events, such as snapshots, hidden classes and ending
 * threads.
 */
public final class AgentHooks extends PostageHooks {
    private static final String DELIVERY = "(a delivery point)";
    private static final String SET_UP = "(a set-up method)";
    private static final int DELIVERY_END = 2;

    private final Instrumentation instrumentation;
    private final AllocatedBytes allocated;
    private final SnapshotRecorder recorder;
    private final LiveMemoryRecorder memory;
    private final InvocationCosts invocationCosts;
    private final CountingTransformer transformer;
    private final CoverageLog coverage;
    private final RuntimeTypeRegistry types;
    private final StatementRegistry statements;
    private final ClassLoader platform = ClassLoader.getPlatformClassLoader();
    private final Optional<ContactTracker> contacts;
    private final OwnResources resources;
    private final SharedJvm shared;
    private final Thread main = Thread.currentThread();
    private final HeapReserve exitReserve = new HeapReserve();
    /** Keyed by name: hashing a class would use up an identity hash code and shift those of the program's objects. */
    private volatile Map<String, Cloning> clones = new HashMap<>();

    public AgentHooks(
            Instrumentation instrumentation,
            AllocatedBytes allocated,
            SnapshotRecorder recorder,
            LiveMemoryRecorder memory,
            InvocationCosts invocationCosts,
            OwnResources resources,
            CountingTransformer transformer,
            CoverageLog coverage,
            RuntimeTypeRegistry types,
            StatementRegistry statements,
            Optional<ContactTracker> contacts,
            SharedJvm shared) {
        this.instrumentation = instrumentation;
        this.allocated = allocated;
        this.recorder = recorder;
        this.memory = memory;
        this.invocationCosts = invocationCosts;
        this.resources = resources;
        this.transformer = transformer;
        this.coverage = coverage;
        this.types = types;
        this.statements = statements;
        this.contacts = contacts;
        this.shared = shared;
    }

    @Override
    protected byte[] instrumentHidden(ClassLoader loader, Class<?> lookupClass, String name, byte[] bytes) {
        byte[] instrumented = transformer.instrumentHidden(name.replace('.', '/'), Optional.ofNullable(loader), bytes);
        return instrumented == null ? bytes : instrumented;
    }

    @Override
    protected void sortMethods(Object[] methods) {
        MethodOrder.sort(methods);
    }

    @Override
    protected void mark(int kind, long delivery) {
        try {
            invocationCosts.awaitIdle(true);
            recorder.mark(kind, delivery);
            if (kind == DELIVERY_END) {
                memory.afterDelivery(delivery);
            }
        } catch (RuntimeException | Error e) {
            // the failure must not reach the program, but it has to show up in the report
            coverage.failed("(the counters at delivery " + delivery + ")", "they could not be read: " + e);
        }
    }

    @Override
    protected void snapshotIteration(boolean first, long iteration) {
        try {
            recorder.snapshotIteration(first, iteration);
        } catch (RuntimeException | Error e) {
            // the counts are complete without these snapshots, which only save runs
            recorder.forgetIterations();
        }
    }

    @Override
    protected void lastCallEnded() {
        invocationCosts.awaitIdle(true);
        memory.afterCall();
    }

    @Override
    protected void enters(
            PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call, boolean delivery) {
        try {
            invocationCosts.enters(state, classNumber, method, self, call, delivery);
        } catch (RuntimeException | Error e) {
            coverage.failed(DELIVERY, "its cost could not be counted separately:  " + e);
        }
    }

    @Override
    protected void entersGenerated(PostageThread state, int classNumber, int method, Object self) {
        try {
            invocationCosts.entersGenerated(state, classNumber, method, self);
        } catch (RuntimeException | Error e) {
            coverage.failed(DELIVERY, "its cost could not be counted separately:  " + e);
        }
    }

    @Override
    protected long digest(Object argument) {
        return ArgumentDigest.of(argument);
    }

    @Override
    protected void named(int classNumber, int method, String name) {
        try {
            invocationCosts.named(classNumber, method, name);
        } catch (RuntimeException | Error e) {
            coverage.failed(DELIVERY, "its name could not be recorded: " + e);
        }
    }

    @Override
    protected void leaves(PostageThread state, boolean thrown) {
        try {
            invocationCosts.leaves(state, thrown);
        } catch (RuntimeException | Error e) {
            coverage.failed(DELIVERY, "its cost could not be counted separately:  " + e);
        }
    }

    @Override
    protected void setUpBegins(PostageThread state, int classNumber, int method, Object self, boolean container) {
        try {
            invocationCosts.setUps.enters(state, classNumber, method, self, container);
        } catch (RuntimeException | Error e) {
            coverage.failed(SET_UP, "its cost could not be counted separately: " + e);
        }
    }

    @Override
    protected void setUpEnds(PostageThread state, boolean thrown) {
        try {
            invocationCosts.setUps.leaves(state, thrown);
        } catch (RuntimeException | Error e) {
            coverage.failed(SET_UP, "its cost could not be counted separately: " + e);
        }
    }

    @Override
    protected void backgroundBegins(PostageThread state) {
        state.runsTests |= state.thread == main;
        invocationCosts.background.addThread(state);
    }

    @Override
    protected void completes(PostageSuspendCall call, boolean thrown) {
        try {
            invocationCosts.completes(call, thrown);
        } catch (RuntimeException | Error e) {
            coverage.failed(DELIVERY, "its cost could not be counted separately:  " + e);
        }
    }

    @Override
    protected boolean isSuspendMarker(Object result) {
        return Libraries.COROUTINES.isSuspendMarker(result);
    }

    @Override
    protected boolean isFailure(Object result) {
        return Libraries.COROUTINES.isFailure(result);
    }

    @Override
    protected boolean isTestFrameworkClass(Class<?> type) {
        return Libraries.LAMBDA_TESTS.isFrameworkClass(type);
    }

    @Override
    protected boolean usesObjectClone(Class<?> from) {
        Cloning known = clones.get(from.getName());
        if (known == null || known.type != from) {
            known = new Cloning(from, !overridesClone(from));
            // copy on write, so that lookups never wait; an entry lost in a race is simply computed again
            Map<String, Cloning> more = new HashMap<>(clones);
            more.put(from.getName(), known);
            clones = more;
        }
        return known.byObject;
    }

    private record Cloning(Class<?> type, boolean byObject) {}

    private static boolean overridesClone(Class<?> from) {
        for (Class<?> type = from; type != null && type != Object.class; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals("clone") && method.getParameterCount() == 0) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    protected void alignIdentityHashCodes() {
        IdentityHashCodes.skipToRoundNumber();
    }

    @Override
    protected long millis(Object duration) {
        try {
            return duration == null ? 0 : ((Duration) duration).toMillis();
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE;
        }
    }

    // Condition and Timer take a Date, and subclasses such as java.sql.Date don't support toInstant
    @SuppressWarnings("JavaUtilDate")
    @Override
    protected Object dateBy(Object date, long ahead) {
        return date == null ? null : new Date(PostageWaits.later(((Date) date).getTime(), ahead));
    }

    @Override
    protected void contact(int event, Object subject, int number) {
        try {
            contacts.orElseThrow().report(event, subject, number);
        } catch (RuntimeException e) {
            coverage.failed("(contacts with the outside world)", "they could not be tracked: " + e);
        }
    }

    @Override
    protected void opens(Object opener, Object file) {
        resources.opens(opener, file);
    }

    @Override
    protected void enqueues(Object queue, Object reference) {
        memory.staleEntries().enqueues(queue, reference);
    }

    @Override
    protected void beginMeasurement(String options) {
        shared.begin(options);
    }

    @Override
    protected void endMeasurement() {
        shared.end();
    }

    @Override
    protected long size(Object object) {
        return instrumentation.getObjectSize(object);
    }

    @Override
    protected int typeNumber(Class<?> type) {
        return types.number(type);
    }

    @Override
    protected int statementNumber(String sql) {
        return statements.number(sql);
    }

    @Override
    protected Class<?> loadedPlatformClass(String name) {
        // the program shares interned strings, and would no longer pay for computing this one's hash code
        String copy = String.valueOf(name.toCharArray());
        try {
            return coverage.knows(copy) ? Class.forName(name, false, platform) : null;
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    @Override
    protected Object substitute(Object transformer) {
        return JacocoTransformer.around(transformer);
    }

    @Override
    protected long allocated() {
        return allocated.ofCurrentThread();
    }

    @Override
    protected void ends(PostageThread state) {
        if (state.ownMeter != null) {
            state.ownMeter.ended = true;
        }
        try {
            PostageMessages.threadEnds(state);
            recorder.ends(state);
        } finally {
            if (state.thread == main) {
                // the JVM creates a thread to shut down on, and exits silently if there is no memory for it
                exitReserve.release();
            }
        }
    }
}
