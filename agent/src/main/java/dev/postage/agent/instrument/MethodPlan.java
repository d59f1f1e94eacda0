package dev.postage.agent.instrument;

import dev.postage.agent.library.Libraries;
import dev.postage.agent.sites.OneTimeMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Decides how one method is instrumented: which locals are added, and which callbacks run on entry and exit. */
final class MethodPlan {
    /** How many locals are added at most. */
    static final int MOST_INSERTED = 2;

    private final ClassContext context;
    private final MethodFacts facts;
    private final int access;
    private final String name;
    private final String descriptor;
    private final boolean objectsOnly;
    private final boolean delivery;
    private final boolean test;
    private final boolean generatedTest;
    private final boolean oneTime;
    private final boolean inside;
    private final boolean task;
    private final boolean acceptsTasks;
    private final boolean coroutine;
    private final Optional<RequestCalls> requests;
    private final int slot;

    /** @param objectsOnly whether to count only its {@code new} instructions, because the method is an intrinsic */
    MethodPlan(
            ClassContext context, MethodFacts facts, int access, String name, String descriptor, boolean objectsOnly) {
        this.context = context;
        this.facts = facts;
        this.access = access;
        this.name = name;
        this.descriptor = descriptor;
        this.objectsOnly = objectsOnly;
        this.delivery = context.delivers(access, name, descriptor, facts);
        this.test = !delivery && context.tests(access, name, descriptor, facts);
        this.generatedTest = !delivery && !test && context.mayRunGeneratedTest(access, name, descriptor);
        // a call tree needs no callback, because its paths show what ran below such a method
        this.oneTime = context.findsTests()
                && !context.byPath()
                && !objectsOnly
                && OneTimeMethods.contains(context.className(), name, descriptor);
        this.inside = context.countsInside(access, name, descriptor, facts);
        this.task = TaskCalls.isTask(access, name, descriptor);
        this.acceptsTasks = (access & Opcodes.ACC_STATIC) == 0
                && TaskHandover.of(context.className(), name, descriptor) != TaskHandover.NONE;
        this.coroutine = context.isContinuation() && Libraries.COROUTINES.isBody(name, descriptor);
        if (inside && direct()) {
            throw new InstrumentationException("the constructor " + name + descriptor
                    + " has unusual bytecode, and the agent cannot detect where it returns. Name a method that"
                    + " calls it instead");
        }
        this.requests = objectsOnly || direct() ? Optional.empty() : context.requestCalls(this);
        this.slot = context.sites().method(name, descriptor, facts.mix);
    }

    /** Returns the types of the locals on entry, in the form that stack map frames use. */
    Object[] parameters() {
        List<Object> found = new ArrayList<>();
        if (constructor()) {
            found.add(Opcodes.UNINITIALIZED_THIS);
        } else if ((access & Opcodes.ACC_STATIC) == 0) {
            found.add(context.className());
        }
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            found.add(
                    switch (argument.getSort()) {
                        case Type.FLOAT -> Opcodes.FLOAT;
                        case Type.LONG -> Opcodes.LONG;
                        case Type.DOUBLE -> Opcodes.DOUBLE;
                        case Type.ARRAY, Type.OBJECT -> argument.getInternalName();
                        default -> Opcodes.INTEGER;
                    });
        }
        return found.toArray();
    }

    String className() {
        return context.className();
    }

    int access() {
        return access;
    }

    String name() {
        return name;
    }

    String descriptor() {
        return descriptor;
    }

    MethodFacts facts() {
        return facts;
    }

    SlotAllocator sites() {
        return context.sites();
    }

    int slot() {
        return slot;
    }

    /** Whether objects it creates are all that is counted. */
    boolean objectsOnly() {
        return objectsOnly;
    }

    /** Whether methods that the JIT compiler may replace are left uncounted. */
    boolean outsideIntrinsics() {
        return context.outsideIntrinsics();
    }

    /** Whether counters are kept by call path. */
    boolean byPath() {
        return context.byPath();
    }

    /** Returns the emitter for clock reads and waits. */
    ClockCalls clock() {
        return context.clock();
    }

    /** Whether there are stack map frames. */
    boolean framed() {
        return context.framed();
    }

    /** Whether constants may be classes (JVMS 4.4: from version 49). */
    boolean classConstants() {
        return context.version() >= Opcodes.V1_5;
    }

    boolean constructor() {
        return name.equals("<init>");
    }

    /** Emits the entry callbacks. They may switch the thread's counters, so they run before the page is fetched. */
    void begins(MethodVisitor mv) {
        if (oneTime) {
            InvocationCalls.oneTimeBegins(mv);
        }
        if (task) {
            TaskCalls.begins(mv, name);
        }
        if (requests.isPresent()) {
            requests.get().begins(mv);
        }
        if (coroutine) {
            CoroutineCalls.resumes(mv);
        } else if ((access & Opcodes.ACC_STATIC) == 0 && Libraries.COROUTINES.takesResult(name, descriptor)) {
            CoroutineCalls.receives(mv);
        }
        if (inside) {
            CounterCalls.insideBegins(mv);
        }

        deliveryBegins(mv);
    }

    /** Emits the exit callbacks. They run after the method's count has been added to the page. */
    void ends(MethodVisitor mv, boolean thrown) {
        if (thrown && acceptsTasks) {
            TaskCalls.rejected(mv);
        }
        if (!thrown && constructor() && context.isContinuation()) {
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
        }
        if (task) {
            TaskCalls.ends(mv);
        }
        if (oneTime) {
            InvocationCalls.oneTimeEnds(mv);
        }
    }

    /** Whether the method reports the polled messages that it handles. */
    boolean takesMessages() {
        return requests.isPresent() && requests.get().takesMessages();
    }

    /** Whether the method is a delivery point or may be a test. */
    boolean isPoint() {
        return delivery || test || generatedTest;
    }

    private boolean suspendingPoint() {
        return (delivery || test) && Libraries.COROUTINES.isSuspendFunction(descriptor);
    }

    /** Whether tests are counted one by one in this JVM. */
    boolean findsTests() {
        return context.findsTests();
    }

    private void deliveryBegins(MethodVisitor mv) {
        if (test && !context.sourceName(name).equals(name)) {
            CounterCalls.testNamed(mv, sites().methodStart(), context.sourceName(name));
        }
        if (suspendingPoint()) {
            CoroutineCalls.callBegins(mv, access, descriptor, sites().methodStart(), delivery);
        } else if (delivery) {
            CounterCalls.deliveryBegins(mv, sites().methodStart());
        } else if (test) {
            // a constructor may not pass on what it has not initialised
            boolean objectless = (access & Opcodes.ACC_STATIC) != 0 || constructor();
            CounterCalls.testBegins(mv, objectless, sites().methodStart());
            if (context.isNamedTest(name, descriptor)) {
                InvocationCalls.arguments(mv, access, descriptor);
            }
        } else if (generatedTest) {
            InvocationCalls.generatedTestBegins(mv, sites().methodStart());
        }
    }

    private void deliveryEnds(MethodVisitor mv, boolean thrown) {
        if (suspendingPoint()) {
            CoroutineCalls.callEnds(mv, thrown);
        } else if (delivery) {
            CounterCalls.deliveryEnds(mv, thrown);
        } else if (test || generatedTest) {
            CounterCalls.testEnds(mv, thrown);
        }
    }

    /** Whether the method gets a {@link CatchAllHandler}. */
    boolean guarded() {
        return (facts.throwing
                        || isPoint()
                        || oneTime
                        || inside
                        || task
                        || acceptsTasks
                        || coroutine
                        || requests.isPresent())
                && !direct()
                && !objectsOnly;
    }

    /**
     * Whether instructions are added directly to the thread's counters. That is needed if no handler can be added,
     * because its frame would have to say whether {@code this} is initialised.
     */
    boolean direct() {
        return facts.thisUnclear;
    }

    /** Whether instructions are counted in a local variable. */
    boolean local() {
        return !direct() && !objectsOnly && (!facts.singlePath() || guarded());
    }

    /** Whether the count may overflow into the sign bit, which is all that a loop without calls checks for. */
    boolean mayOverflow() {
        return !facts.plainLoops.isEmpty();
    }

    /** Returns the instrumented method's maximum stack size. The handler needs at least one slot for the exception. */
    int stack(int original) {
        return Math.max(original, 1) + (mayOverflow() ? CounterCalls.STACK : CounterCalls.SIGNED_STACK);
    }

    int inserted() {
        return local() ? MOST_INSERTED : 1;
    }

    /**
     * The local that holds the page of counters. Added locals come after the method's own, because the messages of
     * {@code NullPointerException} refer to locals by index.
     */
    int pageLocal() {
        return facts.maxLocals;
    }

    int countLocal() {
        return pageLocal() + 1;
    }

    boolean isThis(int variable) {
        return variable == 0 && (access & Opcodes.ACC_STATIC) == 0 && !facts.thisOverwritten;
    }

    SuperCallDetector superCall() {
        return context.superCall(name);
    }

    /** Emits the {@link JdkHooks} that run on entry. */
    void prologue(MethodVisitor mv, CounterCalls.EntryFrame frames) {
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
    }

    /** Emits the {@link JdkHooks} that run on return. */
    void epilogue(MethodVisitor mv) {
        threadEnds(mv);
        if (JdkHooks.clearsReferences(context.className(), name, descriptor)) {
            JdkHooks.takeOverCounters(mv);
        }
    }

    /**
     * Emits the hook for the end of a thread. It also runs if {@code Thread.exit} throws, as it may when the heap is
     * full.
     */
    void threadEnds(MethodVisitor mv) {
        if (JdkHooks.endsThread(context.className(), name, descriptor)) {
            JdkHooks.threadEnds(mv);
        }
    }
}
