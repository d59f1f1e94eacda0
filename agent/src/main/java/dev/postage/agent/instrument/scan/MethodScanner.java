package dev.postage.agent.instrument.scan;

import dev.postage.agent.instrument.classfile.OffsetIntMap;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.classfile.ThrowingInstructions;
import dev.postage.agent.library.Jmh;
import dev.postage.agent.library.Libraries;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The first pass over a method: finds jump targets, loops and what can throw. */
public final class MethodScanner extends MethodVisitor {
    private final MethodFacts facts;
    private final boolean isStatic;
    private final Optional<ConstructorScanner> constructor;
    private final OffsetIntMap callsBefore = new OffsetIntMap();
    private final OffsetIntMap throwingBefore = new OffsetIntMap();
    private Map<Integer, Set<Integer>> selfCovering = Map.of();
    private int throwing;
    private boolean afterThis;

    /** Whether the code since the last jump or {@code throw} has called, allocated or locked. */
    private boolean busy;

    public MethodScanner(MethodFacts facts, boolean isStatic, Optional<ConstructorScanner> constructor) {
        super(Opcodes.ASM9);
        this.facts = facts;
        this.isStatic = isStatic;
        this.constructor = constructor;
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        facts.annotated(descriptor);
        return null;
    }

    @Override
    public void visitFrame(int type, int numLocal, Object[] local, int numStack, Object[] stack) {
        facts.framed = true;
    }

    @Override
    public void visitLabel(Label label) {
        int offset = OffsetReader.offsetOf(label);
        callsBefore.put(offset, facts.calls);
        throwingBefore.put(offset, throwing);
        if (!selfCovering.isEmpty()) {
            selfCovered(offset);
        }
        if (constructor.isPresent()) {
            constructor.get().label(offset);
        }
        afterThis = false;
    }

    private void selfCovered(int end) {
        for (int handler : selfCovering.getOrDefault(end, Set.of())) {
            if (throwingBefore.get(handler) < throwing) {
                backTo(handler);
            }
        }
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        int offset = OffsetReader.offsetOf(handler);
        facts.targets.add(offset);
        facts.handlers++;
        if (constructor.isPresent()) {
            constructor.get().handler(OffsetReader.offsetOf(start), OffsetReader.offsetOf(end), offset);
        }
        if (offset < OffsetReader.offsetOf(start)) {
            facts.callingLoops.add(offset);
        } else if (offset < OffsetReader.offsetOf(end)) {
            cover(offset, OffsetReader.offsetOf(end));
        }
    }

    /**
     * Notes a handler that covers itself. It only forms a loop if the covered code can throw. That of
     * {@code synchronized} and {@code finally} can't, and adding a loop head there would keep C1 from compiling the
     * method.
     */
    private void cover(int handler, int end) {
        if (selfCovering.isEmpty()) {
            selfCovering = new HashMap<>();
        }
        if (!selfCovering.containsKey(end)) {
            selfCovering.put(end, new HashSet<>());
        }
        selfCovering.get(end).add(handler);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        jump(label);
        if (opcode == Opcodes.JSR) {
            mayThrow(true);
        }
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
        jump(dflt);
        for (Label label : labels) {
            jump(label);
        }
    }

    @Override
    public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
        jump(dflt);
        for (Label label : labels) {
            jump(label);
        }
    }

    private void jump(Label label) {
        facts.busy |= busy;
        int offset = OffsetReader.offsetOf(label);
        facts.targets.add(offset);
        if (constructor.isPresent()) {
            constructor.get().jump(offset);
        }
        if (callsBefore.has(offset)) {
            backTo(offset);
        }
        afterThis = false;
    }

    private void backTo(int offset) {
        if (callsBefore.get(offset) == facts.calls) {
            facts.plainLoops.add(offset);
        } else {
            facts.callingLoops.add(offset);
        }
    }

    private void mayThrow(boolean throwsSomething) {
        if (throwsSomething) {
            facts.throwing = true;
            throwing++;
        }
    }

    @Override
    public void visitInsn(int opcode) {
        facts.busy |= busy && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
        busy = opcode != Opcodes.ATHROW && (busy || opcode == Opcodes.MONITORENTER);
        mayThrow(ThrowingInstructions.plain(opcode));
        afterThis = false;
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        busy |= opcode == Opcodes.NEWARRAY;
        mayThrow(opcode == Opcodes.NEWARRAY);
        afterThis = false;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        boolean store = opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE;
        facts.thisOverwritten |= store && variable == 0;
        afterThis = opcode == Opcodes.ALOAD && variable == 0 && !isStatic;
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        afterThis = false;
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        facts.creating |= opcode == Opcodes.NEW;
        busy |= opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY;
        if (opcode == Opcodes.CHECKCAST && Libraries.isPolledMessage(type)) {
            facts.messageType = type;
        }
        if (opcode == Opcodes.NEW && constructor.isPresent()) {
            constructor.get().created();
        }
        mayThrow(true);
        afterThis = false;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        boolean ofThis = opcode == Opcodes.GETFIELD && afterThis && !facts.thisOverwritten;
        mayThrow(!ofThis);
        afterThis = false;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (Jmh.readsClock(owner, name)) {
            facts.nanoTimeCalls++;
        }
        if (constructor.isPresent() && opcode == Opcodes.INVOKESPECIAL && name.equals("<init>")) {
            constructor.get().called(owner);
        }
        called();
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        called();
    }

    private void called() {
        mayThrow(true);
        busy = true;
        facts.calls++;
        afterThis = false;
    }

    @Override
    public void visitLdcInsn(Object value) {
        mayThrow(ThrowingInstructions.constant(value));
        afterThis = false;
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        busy = true;
        mayThrow(true);
        afterThis = false;
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        facts.maxStack = maxStack;
        facts.maxLocals = maxLocals;
    }

    @Override
    public void visitEnd() {
        facts.throwing |= facts.thisOverwritten;
        facts.thisUnclear = constructor.isPresent() && !constructor.get().clear(facts.thisOverwritten);
    }
}
