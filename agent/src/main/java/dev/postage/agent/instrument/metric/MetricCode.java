package dev.postage.agent.instrument.metric;

import dev.postage.agent.instrument.classfile.Descriptors;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The method into which a {@link MetricEmitter} writes its code. */
public final class MetricCode {
    /** The number of an emitter that belongs to a {@link Probe}, and names its metrics itself. */
    static final int NO_METRIC = -1;

    private final MetricMethod method;
    private final MethodVisitor mv;
    private final int requested;

    /** Set once it is known that the emitter does not override {@link MetricEmitter#beforeInstruction}. */
    boolean skipsInstructions;

    MetricCode(MetricMethod method, int requested) {
        this.method = method;
        this.mv = method.mv;
        this.requested = requested;
    }

    /** Returns the visitor that receives the emitted instructions. */
    public MethodVisitor visitor() {
        method.visited = true;
        return mv;
    }

    /** The method's access flags. */
    public int access() {
        return method.access;
    }

    /** The method's name. */
    public String name() {
        return method.name;
    }

    /** The method's descriptor. */
    public String descriptor() {
        return method.descriptor;
    }

    /** The {@linkplain Descriptors#shape(boolean, String) shape} of the method. */
    public String shape() {
        return Descriptors.shape((method.access & Opcodes.ACC_STATIC) == 0, method.descriptor);
    }

    /** Stack: ... -> ..., int. */
    public void push(int value) {
        CounterCalls.push(mv, value);
    }

    /**
     * Stack: ..., long -> ...; adds that amount, which must not be negative, to the emitter's {@link ExtraMetric}.
     *
     * @throws IllegalStateException if the emitter belongs to a probe
     */
    public void add() {
        if (requested == NO_METRIC) {
            throw new IllegalStateException("a probe must name the metric that it adds to");
        }
        CounterCalls.addLong(mv, method.pageLocal, method.slot(requested, ""));
    }

    /** Stack: ..., long -> ...; adds that amount, which must not be negative, to a metric. */
    public void add(BuiltInMetric metric) {
        CounterCalls.addLong(mv, method.pageLocal, method.slot(metric.number(), ""));
    }

    /** Stack: unchanged; adds 1 to a metric. */
    public void increment(BuiltInMetric metric) {
        increment(metric, "");
    }

    /** Stack: unchanged; adds 1 to a metric and to one of its items, which reports list by name. */
    public void increment(BuiltInMetric metric, String item) {
        CounterCalls.add(mv, method.pageLocal, method.slot(metric.number(), item), 1);
    }

    /** Stack: ... -> ..., long[], int; the counters and the index of a metric in them, for a boot method that adds to it. */
    public void pushCounter(BuiltInMetric metric) {
        pushCounter(metric, "");
    }

    /** Like {@link #pushCounter(BuiltInMetric)}, for one of the metric's items. */
    public void pushCounter(BuiltInMetric metric, String item) {
        int slot = method.slot(metric.number(), item);
        CounterCalls.page(mv, method.pageLocal, slot);
        push(slot);
    }

    /** Whether the method counts in its thread's buffer. It has no page at hand then, so {@link #pushCounter} costs a call. */
    public boolean isBuffered() {
        return method.pageLocal == CounterCalls.NO_PAGE;
    }

    /** Like {@link #pushCounter}, but a buffered method pushes its class number instead of a page. Returns the descriptors of both. */
    public String pushSlot(BuiltInMetric metric, String item) {
        return CounterCalls.slot(mv, method.pageLocal, method.slot(metric.number(), item));
    }

    /** Stack: ... -> ..., int, int; the class number and a slot that no other code adds to. Only valid in a buffered method. */
    public void pushNewSlot(BuiltInMetric metric, String item) {
        CounterCalls.slot(mv, method.pageLocal, method.sites.unsharedMetric(metric.number(), item));
    }

    /**
     * Stack: unchanged. Copies the receiver and arguments of a call, so that {@link #pushOperand} can read them until the end of
     * {@link MetricEmitter#afterCall}. Only valid in {@link MetricEmitter#beforeCall}, and not for a constructor.
     */
    public void saveOperands(MetricEmitter.Call call) {
        method.operands.save(mv, call);
    }

    /**
     * Stack: ... -> ..., operand.
     *
     * @param index from 0; the receiver, if there is one, comes first
     */
    public void pushOperand(int index) {
        method.operands.push(mv, index);
    }

    /**
     * Stack: ... -> ..., int; the index of an item of one metric. The index of the second metric's item follows it,
     * provided that both are only allocated through this method.
     */
    public void pushAdjacentSlots(BuiltInMetric first, BuiltInMetric second, String item) {
        push(method.slot(first.number(), item));
        method.slot(second.number(), item);
    }

    /** Stack: ... -> ..., int; the index of a metric's item in the counters. */
    public void pushIndex(BuiltInMetric metric, String item) {
        push(method.slot(metric.number(), item));
    }

    /** Stack: ... -> ..., long[], int; the counters and the index of the method's instructions in them. */
    public void pushInstructionCounter() {
        CounterCalls.page(mv, method.pageLocal, method.sites.instructions());
        push(method.sites.instructions());
    }

    /** Stack: ... -> ..., int; the unsigned number of instructions that the method has run but not yet added to that counter. */
    public void pushPendingInstructions() {
        if (method.count.isPresent()) {
            method.count.get().pushPending();
        }
    }

    /** Where the last operand of the current instruction or call came from, such as {@code Registry.meters}; empty if unknown. */
    public String nameOfReference() {
        return method.references.top();
    }

    /** The latest field with the type of a lock that the method has read; empty if there is none. */
    public String nameOfLockField() {
        return method.references.lockField();
    }

    /** An internal name without its package, and without the suffix of a generated class, which may differ between runs. */
    public static String simpleName(String className) {
        String name = className.substring(className.lastIndexOf('/') + 1);
        int generated = name.indexOf("$$");
        return (generated > 0 ? name.substring(0, generated) : name).replace('$', '.');
    }
}
