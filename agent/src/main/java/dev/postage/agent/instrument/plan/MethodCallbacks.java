package dev.postage.agent.instrument.plan;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.instrument.classfile.InstrumentationException;
import dev.postage.agent.library.GeneratedTests;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.sites.OneTimeMethods;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Decides which callbacks run on entry to a method and on exit from it, and emits them. */
public final class MethodCallbacks {
    private final ClassContext context;
    private final MethodPlan plan;
    private final int access;
    private final String name;
    private final String descriptor;
    private final boolean delivery;
    private final boolean test;
    private final boolean generatedTest;
    private final boolean container;
    private final boolean oneTime;
    private final boolean looksUpMethod;
    private final boolean inside;
    private final boolean task;
    private final boolean acceptsTasks;
    private final boolean coroutine;
    private final Optional<RequestCalls> requests;

    /** The method's number among those that could be handlers, or -1. */
    private final int handler;

    /** The method's number among those that could be handlers inside a request, or -1. */
    private final int innerHandler;

    private Optional<MeteredClass.Row> meter = Optional.empty();
    private boolean setUp;
    private boolean mainCode;
    private boolean leaf;

    /** The call that the next instruction makes, if calls are metered too. */
    private Optional<MeteredClass.Row> meteredCall = Optional.empty();

    MethodCallbacks(ClassContext context, MethodPlan plan) {
        this.context = context;
        this.plan = plan;
        this.access = plan.access();
        this.name = plan.name();
        this.descriptor = plan.descriptor();
        this.delivery = context.delivers(access, name, descriptor, plan.facts());
        this.test = !delivery && context.tests(access, name, descriptor, plan.facts());
        this.generatedTest = !delivery && !test && context.mayRunGeneratedTest(access, name, descriptor);
        this.container = context.findsTests()
                && context.buffered()
                && GeneratedTests.runsContainer(context.className(), name, descriptor);
        this.setUp = container;
        // a call tree needs no callback, because its paths show what ran below such a method
        this.oneTime = context.findsTests()
                && !context.byPath()
                && !plan.objectsOnly()
                && OneTimeMethods.contains(context.className(), name, descriptor);
        this.looksUpMethod = context.buffered()
                && (name.equals("getMethod") || name.equals("getDeclaredMethod"))
                && context.className().equals("java/lang/Class");
        this.inside = context.countsInside(access, name, descriptor, plan.facts());
        this.task = TaskCalls.isTask(access, name, descriptor);
        this.acceptsTasks = (access & Opcodes.ACC_STATIC) == 0
                && TaskHandover.of(context.className(), name, descriptor) != TaskHandover.NONE;
        this.coroutine = context.isContinuation()
                && (access & Opcodes.ACC_STATIC) == 0
                && Libraries.COROUTINES.isBody(name, descriptor);
        if (inside && plan.direct()) {
            throw new InstrumentationException("the constructor " + name + descriptor
                    + " has unusual bytecode, and the agent cannot detect where it returns. Name a method that"
                    + " calls it instead");
        }
        this.requests =
                plan.objectsOnly() || plan.direct() ? Optional.empty() : context.requestCalls(plan, startsRow());
        this.handler = plan.objectsOnly() || startsRow() || requests.isPresent() ? -1 : context.handlerNumber(plan);
        this.innerHandler = plan.objectsOnly() || test ? -1 : context.innerHandlerNumber(plan);
    }

    /** Whether a callback has to run if the method throws. */
    boolean needHandler() {
        return startsRow()
                || oneTime
                || inside
                || task
                || acceptsTasks
                || coroutine
                || requests.isPresent()
                || handler >= 0;
    }

    /** Whether the arguments of a callback may need more than the least stack. */
    boolean needStack() {
        return needHandler() || innerHandler >= 0;
    }

    /** Emits the entry callbacks. They may switch the thread's counters, so they run before the page is fetched. */
    public void begins(MethodVisitor mv) {
        if (context.buffered() && JdkHooks.mayBeThrownByJvm(context.className(), name)) {
            CounterCalls.call(mv, MeteredClass.FAST_PATH, "interrupt", "()V");
        }
        if (oneTime) {
            InvocationCalls.oneTimeBegins(mv);
        }
        if (task) {
            TaskCalls.begins(mv, name);
        }
        if (requests.isPresent()) {
            requests.get().begins(mv);
        } else if (handler >= 0) {
            HandlerCalls.begins(mv, name, descriptor, handler);
        }
        if (coroutine) {
            CoroutineCalls.resumes(mv);
        } else if ((access & Opcodes.ACC_STATIC) == 0 && Libraries.COROUTINES.takesResult(name, descriptor)) {
            CoroutineCalls.receives(mv);
        }
        if (inside) {
            CounterCalls.insideBegins(mv, isObjectless());
        }

        deliveryBegins(mv);
        if ((delivery || inside) && !context.findsTests()) {
            CounterCalls.handlerArgument(mv, access, descriptor);
        }
        if (innerHandler >= 0) {
            HandlerCalls.dispatched(mv, plan, innerHandler);
        }

        if (looksUpMethod) {
            CounterCalls.call(mv, MeteredClass.SCAFFOLDING, "lookUpBegins", "()V");
        }
        if (!beginsAfterSuperCall()) {
            meterBegins(mv);
        }
    }

    /**
     * Whether this is a set-up that begins only after its call of {@code super}. No handler could end one that began
     * before that call.
     */
    private boolean beginsAfterSuperCall() {
        return setUp && plan.constructor();
    }

    private void meterBegins(MethodVisitor mv) {
        if (setUp) {
            InvocationCalls.setUpBegins(mv, (access & Opcodes.ACC_STATIC) != 0, plan.slot(), container);
        }
        if (meter.isPresent()) {
            meter.get().begins(mv);
        }
    }

    /** Meters the method, so that its cost includes its callees. Call this before any code is emitted. */
    public void meterIn(MeteredClass type, boolean declaresTests) {
        meter = type.rowOf(plan);
        mainCode = meter.isPresent() && type.isMainCode();
        leaf = mainCode && meter.get().isLeaf();
        setUp |= meter.isPresent() && !startsRow() && type.isSetUp(plan, declaresTests);
    }

    /** Whether the method gives its instructions to {@link #returns}, instead of adding them itself. */
    public boolean countsOnReturn() {
        return mainCode;
    }

    /** Stack: ..., instructions -> ... */
    public void returns(MethodVisitor mv) {
        meter.orElseThrow().returns(mv);
    }

    /** Whether the method usually runs without a frame on the meter. */
    public boolean isLeaf() {
        return leaf;
    }

    /** Emits what a leaf needs before it counts anything on its way. */
    public void interruptLeaf(MethodVisitor mv) {
        if (leaf) {
            CounterCalls.call(mv, MeteredClass.FAST_PATH, "interrupt", "()V");
        }
    }

    /** Whether its instructions must go to the scaffolding, although the thread may count elsewhere. */
    boolean resumesLate() {
        return meter.isPresent() && meter.get().resumesLate();
    }

    /** Emits what a test's loop needs before it allocates, locks or returns. */
    public void resumeScaffolding(MethodVisitor mv) {
        if (resumesLate()) {
            CounterCalls.call(mv, MeteredClass.SCAFFOLDING, "resumes", "()V");
        }
    }

    /** Meters the next call too, if the site is a call. */
    public void meterCall(SourceSite site) {
        if (meter.isPresent() && !site.callee().isEmpty()) {
            meteredCall = Optional.of(meter.get().call(site));
        }
    }

    /** Emits the callbacks before a call, which may be the one that initialises {@code this}. */
    public void callBegins(MethodVisitor mv, int opcode, String owner, String callee, boolean initialises) {
        if (meter.isPresent() && !initialises) {
            if (meteredCall.isPresent()) {
                meteredCall.get().begins(mv);
            }
            meter.get().beforeCall(mv, owner, callee, opcode == Opcodes.INVOKESTATIC);
        } else if (meter.isPresent() && !beginsAfterSuperCall()) {
            meter.get().superCallBegins(mv);
        }
    }

    /** Emits the callbacks after that call has returned. */
    public void callEnds(MethodVisitor mv, boolean initialises) {
        if (initialises && beginsAfterSuperCall()) {
            meterBegins(mv);
        } else if (initialises && meter.isPresent()) {
            meter.get().superCallEnds(mv);
        } else if (meter.isPresent()) {
            meter.get().afterCall(mv);
            if (meteredCall.isPresent()) {
                meteredCall.get().callReturns(mv);
            }
        }
        meteredCall = Optional.empty();
    }

    /** Emits the callbacks for an instruction on a field. */
    public void usesField(MethodVisitor mv, int opcode, String field, String type) {
        if (meter.isPresent()) {
            meter.get().usesField(mv, opcode, field, type);
        }
    }

    /** Emits the exit callbacks. They run after the method's count has been added to the page. */
    public void ends(MethodVisitor mv, boolean thrown) {
        if (meter.isPresent() && (thrown || !mainCode)) {
            meter.get().ends(mv, thrown);
        }
        if (setUp) {
            InvocationCalls.setUpEnds(mv, thrown);
        }
        if (looksUpMethod) {
            CounterCalls.call(mv, MeteredClass.SCAFFOLDING, "lookUpEnds", "()V");
        }
        if (thrown && acceptsTasks) {
            TaskCalls.rejected(mv);
        }
        if (!thrown && plan.constructor() && context.isContinuation()) {
            CoroutineCalls.created(mv);
        }

        if (inside) {
            CounterCalls.insideEnds(mv);
        }
        deliveryEnds(mv, thrown);
        if (coroutine) {
            CoroutineCalls.pauses(mv);
        }
        if (requests.isPresent()) {
            requests.get().ends(mv, thrown);
        } else if (handler >= 0) {
            HandlerCalls.ends(mv, thrown, handler);
        }
        if (task) {
            TaskCalls.ends(mv);
        }
        if (oneTime) {
            InvocationCalls.oneTimeEnds(mv);
        }
    }

    /** Whether the method reports the polled messages that it handles. */
    public boolean takesMessages() {
        return requests.isPresent() && requests.get().takesMessages();
    }

    /** Whether the method is a delivery point or may be a test. */
    private boolean startsRow() {
        return delivery || test || generatedTest;
    }

    /**
     * Whether the method has no receiver to pass on: it is static, or a constructor, whose object may be uninitialised.
     */
    private boolean isObjectless() {
        return (access & Opcodes.ACC_STATIC) != 0 || plan.constructor();
    }

    private boolean startsSuspendingRow() {
        return (delivery || test) && Libraries.COROUTINES.isSuspendFunction(descriptor);
    }

    private void deliveryBegins(MethodVisitor mv) {
        if (test && !context.sourceName(name).equals(name)) {
            CounterCalls.testNamed(mv, plan.sites().methodStart(), context.sourceName(name));
        }
        if (startsSuspendingRow()) {
            CoroutineCalls.callBegins(mv, access, descriptor, plan.sites().methodStart(), delivery);
        } else if (delivery) {
            CounterCalls.deliveryBegins(mv, plan.sites().methodStart());
        } else if (test) {
            CounterCalls.testBegins(mv, isObjectless(), plan.sites().methodStart());
            if (context.isNamedTest(name, descriptor)) {
                InvocationCalls.arguments(mv, access, descriptor);
            }
        } else if (generatedTest) {
            InvocationCalls.generatedTestBegins(mv, plan.sites().methodStart());
        }
    }

    private void deliveryEnds(MethodVisitor mv, boolean thrown) {
        if (startsSuspendingRow()) {
            CoroutineCalls.callEnds(mv, thrown);
        } else if (delivery) {
            CounterCalls.deliveryEnds(mv, thrown);
        } else if (test || generatedTest) {
            CounterCalls.testEnds(mv, thrown);
        }
    }

    /** Emits the {@link JdkHooks} that run on entry. */
    public void prologue(MethodVisitor mv, CounterCalls.EntryFrame frames) {
        if (JdkHooks.loadsClass(access, name, descriptor)) {
            JdkHooks.answerForLoader(mv, frames);
        }
        if (JdkHooks.checksPackage(context.className(), name, descriptor)) {
            JdkHooks.allowCounters(mv, frames);
        }
        if (JdkHooks.makesThread(context.className(), access, name, descriptor)) {
            JdkHooks.enlargeStack(mv, descriptor);
        }
        if (JdkHooks.definesHidden(context.className(), name, descriptor)) {
            JdkHooks.instrumentHidden(mv);
        }
        if (JdkHooks.filtersMethods(context.className(), name, descriptor)) {
            JdkHooks.orderMethods(mv);
        }
        JdkHooks.reportEnqueuing(mv, context.className(), name);
        if (context.findsTests()) {
            JdkHooks.reportOpening(mv, context.className(), name, descriptor);
        }
    }

    /** Emits the {@link JdkHooks} that run on return. */
    public void epilogue(MethodVisitor mv) {
        threadEnds(mv);
        if (JdkHooks.clearsReferences(context.className(), name, descriptor)) {
            JdkHooks.takeOverCounters(mv);
        }
    }

    /**
     * Emits the hook for the end of a thread. It also runs if {@code Thread.exit} throws, as it may when the heap is
     * full.
     */
    public void threadEnds(MethodVisitor mv) {
        if (JdkHooks.endsThread(context.className(), name, descriptor)) {
            JdkHooks.threadEnds(mv);
        }
    }
}
