package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.instrument.classfile.ArrayTypes;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.classfile.SuperCallDetector;
import dev.postage.agent.instrument.classfile.ThrowingInstructions;
import dev.postage.agent.instrument.counting.AllocationLabels;
import dev.postage.agent.instrument.counting.CallPathEmitter;
import dev.postage.agent.instrument.counting.InstructionCounter;
import dev.postage.agent.instrument.counting.MessageLoopCalls;
import dev.postage.agent.instrument.counting.StackMapFrames;
import dev.postage.agent.instrument.metric.ClassMetrics;
import dev.postage.agent.instrument.metric.MethodMetrics;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.LambdaTestCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.instrument.scan.UninstrumentedCallee;
import java.util.Optional;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.TypePath;

/**
 * The second pass over a method, which copies each instruction and adds the counting code.
 *
 * <p>Instructions are counted in a new local variable, with one {@code iinc} before each instruction that can throw and
 * before each branch or jump target. The variable is added to the thread's counters when the method returns or throws
 * (see {@link CatchAllHandler}). It is also added before calls and monitors, where the JVM may exit or the thread may
 * wait for ever, and at the heads of loops, so that a snapshot is up to date. {@link InstructionCounter} has the
 * exceptions.
 */
public final class CountingMethodVisitor extends MethodVisitor {
    private final MethodPlan plan;
    private final StackMapFrames frames;
    private final SuperCallDetector superCall;
    private final AllocationLabels creations = new AllocationLabels();
    private final InstructionCounter count;
    private final CallPathEmitter paths;
    private final CatchAllHandler catchAll;
    private final CallSiteEmitter call;
    private final LambdaTestCalls lambdaTests;
    private final MessageLoopCalls messages;
    private final MethodMetrics metrics;
    private int labelOffset = -1;
    private boolean afterThis;

    public CountingMethodVisitor(MethodVisitor next, MethodPlan plan, ClassMetrics requested, MetricEmitter[] probes) {
        super(Opcodes.ASM9, next);
        this.plan = plan;
        this.frames = new StackMapFrames(plan);
        this.superCall = plan.superCall();
        this.count = new InstructionCounter(next, plan);
        this.metrics = requested.ofMethod(next, plan, count, probes);
        this.paths = new CallPathEmitter(next, plan, metrics.requestedSlots());
        this.messages = new MessageLoopCalls(next, plan, count, paths);
        this.lambdaTests = new LambdaTestCalls(next, plan);
        this.catchAll = new CatchAllHandler(next, plan, frames, count, paths, lambdaTests, metrics);
        this.call = new CallSiteEmitter(next, plan, catchAll);
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        plan.callbacks().prologue(mv, frames);
        plan.callbacks().begins(mv);
        lambdaTests.methodBegins();
        paths.fetchCounters();
        if (plan.local()) {
            count.zero();
        }
        metrics.onEntry();
        catchAll.begin();
    }

    /** Knows the instructions that this visitor has seen so far. */
    public SuperCallDetector superCall() {
        return superCall;
    }

    /** Counts the code from here on as a site within a source line. Without call paths, only calls are sites. */
    public void continueAt(SourceSite site) {
        plan.site = Optional.of(site);
        if (plan.byPath()) {
            paths.move(site.appendTo(plan.descriptor()), count);
        } else {
            plan.callbacks().meterCall(site);
        }
    }

    /** Counts the code from here on as that of the whole method. */
    public void continueAsWhole() {
        plan.site = Optional.empty();
        if (plan.byPath()) {
            paths.move(plan.descriptor(), count);
        }
    }

    // ---- counting

    private void count(int instructions) {
        count.add(instructions);
        afterThis = false;
        labelOffset = -1;
    }

    private void countAndSettle(int instructions) {
        count(instructions);
        settle();
        catchAll.mayThrow();
    }

    private void beforeInstruction(int opcode) {
        if (MethodFacts.endsLeaf(opcode)) {
            plan.callbacks().interruptLeaf(mv);
        }
        if (MethodFacts.endsLeaf(opcode) && opcode > Opcodes.INVOKEDYNAMIC) {
            plan.callbacks().resumeScaffolding(mv);
        }
        metrics.beforeInstruction(opcode);
    }

    private void settle() {
        count.settle();
        paths.settle();
    }

    private void leave() {
        plan.callbacks().resumeScaffolding(mv);
        metrics.onExit(false);
        paths.leave();
        count.flushAtReturn();
        plan.callbacks().epilogue(mv);
        plan.callbacks().ends(mv, false);
    }

    // ---- labels and frames

    @Override
    public void visitLabel(Label label) {
        int offset = OffsetReader.offsetOf(label);
        if (plan.facts().targets.contains(offset)) {
            settle();
        }
        mv.visitLabel(label);
        paths.at(offset);
        labelOffset = offset;
        afterThis = false;
        if (!plan.framed()) {
            count.loopHead(offset, frames);
        }
    }

    @Override
    public void visitFrame(int type, int numLocal, Object[] local, int numStack, Object[] stack) {
        if (!plan.framed()) {
            return;
        }
        frames.shift(numLocal, local, numStack, stack, creations);
        frames.emit(mv);
        if (labelOffset >= 0) {
            count.loopHead(labelOffset, frames);
        }
    }

    // ---- instructions

    @Override
    public void visitInsn(int opcode) {
        beforeInstruction(opcode);
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            count(1);
            leave();
        } else if (ThrowingInstructions.plain(opcode)) {
            count(1);
            count.settle();
            catchAll.mayThrow();
            if (opcode == Opcodes.ATHROW) {
                paths.thrown();
            } else if (opcode == Opcodes.MONITORENTER) {
                count.flushBeforeWaiting();
            }
        } else {
            count(1);
        }
        mv.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        beforeInstruction(opcode);
        if (opcode == Opcodes.NEWARRAY) {
            countAndSettle(1);
            mv.visitIntInsn(opcode, operand);
            if (!plan.objectsOnly()) {
                CounterCalls.array(mv, plan.pageLocal(), plan.sites().measured(ArrayTypes.name(operand)), operand);
            }
        } else {
            count(1);
            mv.visitIntInsn(opcode, operand);
        }
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        metrics.beforeInstruction(opcode);
        metrics.references().variable(opcode, variable);
        count(1);
        if (opcode == Opcodes.RET) {
            settle();
        }
        mv.visitVarInsn(opcode, variable);
        afterThis = opcode == Opcodes.ALOAD && plan.isThis(variable);
        metrics.variable(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        metrics.beforeInstruction(Opcodes.IINC);
        count(1);
        mv.visitIincInsn(variable, increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        beforeInstruction(opcode);
        int offset = labelOffset;
        countAndSettle(1);
        if (opcode == Opcodes.NEW) {
            superCall.created();
            mv.visitLabel(offset < 0 ? new Label() : creations.at(offset));
        }
        mv.visitTypeInsn(opcode, type);
        if (opcode == Opcodes.NEW) {
            int slot = plan.sites().fixed(type.replace('/', '.'));
            CounterCalls.add(mv, plan.pageLocal(), slot, 1);
        } else if (opcode == Opcodes.ANEWARRAY && !plan.objectsOnly()) {
            CounterCalls.array(mv, plan.pageLocal(), plan.sites().measured(ArrayTypes.of(type)), ArrayTypes.REFERENCE);
        } else if (opcode == Opcodes.CHECKCAST) {
            messages.afterCast(type);
        }
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        beforeInstruction(Opcodes.MULTIANEWARRAY);
        countAndSettle(1);
        mv.visitMultiANewArrayInsn(descriptor, dimensions);
        CounterCalls.made(mv, plan, "arrays", plan.sites().measured(ArrayTypes.readable(descriptor)));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        metrics.beforeInstruction(opcode);
        metrics.references().field(opcode, owner, name, descriptor);
        if (opcode == Opcodes.GETFIELD && afterThis) {
            count(1);
        } else {
            countAndSettle(1);
        }
        mv.visitFieldInsn(opcode, owner, name, descriptor);
        metrics.after(opcode, descriptor);
        plan.callbacks().usesField(mv, opcode, name, descriptor);
        if (opcode == Opcodes.PUTFIELD && name.equals("tid")) {
            CounterCalls.introduceThread(mv, plan);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        beforeInstruction(opcode);
        boolean initialises = superCall.initialised(opcode, owner, name);
        count(1 + UninstrumentedCallee.instructions(opcode, owner, name, descriptor));
        settle();
        count.flushBeforeWaiting();
        paths.beforeCall(count);
        messages.beforeCall(owner, name);
        lambdaTests.before(owner, name, descriptor);
        MetricEmitter.Call measured = new MetricEmitter.Call(opcode, owner, name, descriptor, initialises);
        plan.callbacks().callBegins(mv, opcode, owner, name, initialises);
        metrics.beforeCall(measured);
        call.emit(opcode, owner, name, descriptor, isInterface, initialises);
        metrics.afterCall(measured);
        plan.callbacks().callEnds(mv, initialises);
        lambdaTests.after(owner, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        beforeInstruction(Opcodes.INVOKEDYNAMIC);
        countAndSettle(1);
        count.flushBeforeWaiting();
        plan.callbacks().callBegins(mv, Opcodes.INVOKEDYNAMIC, bootstrap.getOwner(), bootstrap.getName(), false);
        mv.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        metrics.after(Opcodes.INVOKEDYNAMIC, descriptor);
        plan.callbacks().callEnds(mv, false);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        metrics.beforeInstruction(opcode);
        countAndSettle(1);
        mv.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitLdcInsn(Object value) {
        metrics.beforeInstruction(Opcodes.LDC);
        metrics.references().constant(value);
        if (ThrowingInstructions.constant(value)) {
            countAndSettle(1);
        } else {
            count(1);
        }
        mv.visitLdcInsn(value);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
        metrics.beforeInstruction(Opcodes.TABLESWITCH);
        countAndSettle(1);
        mv.visitTableSwitchInsn(min, max, dflt, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
        metrics.beforeInstruction(Opcodes.LOOKUPSWITCH);
        countAndSettle(1);
        mv.visitLookupSwitchInsn(dflt, keys, labels);
    }

    // ---- end of the method

    @Override
    public void visitLocalVariable(String name, String type, String signature, Label from, Label to, int index) {
        catchAll.end();
        mv.visitLocalVariable(name, type, signature, from, to, index);
    }

    @Override
    public AnnotationVisitor visitLocalVariableAnnotation(
            int typeRef, TypePath typePath, Label[] from, Label[] to, int[] index, String descriptor, boolean visible) {
        catchAll.end();
        return mv.visitLocalVariableAnnotation(typeRef, typePath, from, to, index, descriptor, visible);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        catchAll.end();
        paths.end();
        mv.visitMaxs(plan.stack(maxStack, metrics.hasEmitted()), maxLocals + plan.inserted() + metrics.locals());
    }
}
