package dev.postage.agent.instrument.plan;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.instrument.classfile.SuperCallDetector;
import dev.postage.agent.instrument.clock.ClockCalls;
import dev.postage.agent.instrument.scan.MethodFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Decides how one method is instrumented: which locals and handlers are added. */
public final class MethodPlan {
    /** How many locals are added at most. */
    public static final int MOST_INSERTED = 2;

    /** With more calls than this, the code that flushes before each of them could make a method too large to count. */
    private static final int MOST_FLUSHED_CALLS = 256;

    /** The part of a source line that is being rewritten, if the method is split by line. */
    public Optional<SourceSite> site = Optional.empty();

    private final ClassContext context;
    private final MethodFacts facts;
    private final int access;
    private final String name;
    private final String descriptor;
    private final boolean objectsOnly;
    private final MethodCallbacks callbacks;
    private final int slot;

    /** @param objectsOnly whether to count only its {@code new} instructions, because the method is an intrinsic */
    public MethodPlan(
            ClassContext context, MethodFacts facts, int access, String name, String descriptor, boolean objectsOnly) {
        this.context = context;
        this.facts = facts;
        this.access = access;
        this.name = name;
        this.descriptor = descriptor;
        this.objectsOnly = objectsOnly;
        this.callbacks = new MethodCallbacks(context, this);
        this.slot = context.sites().method(name, descriptor, facts.mix);
    }

    /** Returns the types of the locals on entry, in the form that stack map frames use. */
    public Object[] parameters() {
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

    public String className() {
        return context.className();
    }

    public int access() {
        return access;
    }

    public String name() {
        return name;
    }

    public String descriptor() {
        return descriptor;
    }

    public MethodFacts facts() {
        return facts;
    }

    public MethodCallbacks callbacks() {
        return callbacks;
    }

    public SlotAllocator sites() {
        return context.sites();
    }

    public int slot() {
        return slot;
    }

    /** Whether only the objects that the method creates are counted. */
    public boolean objectsOnly() {
        return objectsOnly;
    }

    /** Whether methods that the JIT compiler may replace are left uncounted. */
    public boolean outsideIntrinsics() {
        return context.outsideIntrinsics();
    }

    /** Whether counters are kept by call path. */
    public boolean byPath() {
        return context.byPath();
    }

    /** Returns the emitter for clock reads and waits. */
    public ClockCalls clock() {
        return context.clock();
    }

    /** Whether there are stack map frames. */
    public boolean framed() {
        return context.framed();
    }

    /** Whether constants may be classes (JVMS 4.4: from version 49). */
    public boolean classConstants() {
        return context.version() >= Opcodes.V1_5;
    }

    public boolean constructor() {
        return name.equals("<init>");
    }

    /** Whether tests are counted one by one in this JVM. */
    public boolean findsTests() {
        return context.findsTests();
    }

    /** Whether the method gets a {@code CatchAllHandler}. */
    public boolean guarded() {
        return (facts.throwing || callbacks.needHandler()) && !direct() && !objectsOnly;
    }

    /**
     * Whether instructions are added directly to the thread's counters. That is needed if no handler can be added,
     * because its frame would have to say whether {@code this} is initialised.
     */
    public boolean direct() {
        return facts.thisUnclear;
    }

    /** Whether instructions are counted in a local variable. */
    public boolean local() {
        return !direct() && !objectsOnly && (!facts.singlePath() || guarded());
    }

    /**
     * Whether the local variable is added to the thread's counters before each call and monitor. In a buffered method
     * that takes a call of its own, so it is only done if a loop may have made the count large.
     */
    public boolean flushesBeforeWaiting() {
        return local() && facts.calls <= MOST_FLUSHED_CALLS && (!buffered() || mayOverflow());
    }

    /** Whether the count may overflow into the sign bit, which is all that a buffered loop without calls checks for. */
    boolean mayOverflow() {
        return buffered() && !facts.plainLoops.isEmpty();
    }

    /** Returns the instrumented method's maximum stack size. The handler needs at least one slot for the exception. */
    public int stack(int original, boolean probed) {
        if (buffered() && !probed && !facts.throwing && !callbacks.needStack()) {
            return Math.max(original, 1) + CounterCalls.LEAST_STACK + (callbacks.countsOnReturn() ? 2 : 0);
        }
        return Math.max(original, 1) + (mayOverflow() ? CounterCalls.STACK : CounterCalls.SIGNED_STACK);
    }

    /** Whether the method adds to its thread's buffer, and so needs no code on entry. */
    public boolean buffered() {
        return context.buffered();
    }

    public int inserted() {
        return countLocal() - facts.maxLocals + (local() ? 1 : 0);
    }

    /**
     * The local that holds the page of counters, if any. Added locals come after the method's own, because the messages of
     * {@code NullPointerException} refer to locals by index.
     */
    public int pageLocal() {
        return buffered() ? CounterCalls.NO_PAGE : facts.maxLocals;
    }

    /** The local in which a leaf keeps its thread's counters. A leaf is buffered, and so has no page. */
    int threadLocal() {
        return facts.maxLocals;
    }

    public int countLocal() {
        return facts.maxLocals + (buffered() && !callbacks.isLeaf() ? 0 : 1);
    }

    public boolean isThis(int variable) {
        return variable == 0 && (access & Opcodes.ACC_STATIC) == 0 && !facts.thisOverwritten;
    }

    public SuperCallDetector superCall() {
        return context.superCall(name);
    }
}
