package dev.postage.agent.instrument.scan;

import dev.postage.agent.counts.InstructionMix.Kind;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.classfile.OffsetSet;
import java.util.List;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Classifies the instructions of a method for a {@link MixEstimator}, as part of the first pass. */
public final class MixScanner extends MethodVisitor {
    private final MixEstimator estimator = new MixEstimator();
    private final OffsetSet handlers = new OffsetSet();
    private final MethodFacts facts;
    private final String className;
    private final String name;
    private final List<String> volatileFields;
    private boolean afterConstant;

    /**
     * @param next fills in the other facts
     * @param volatileFields the names of the class's own volatile fields
     */
    public MixScanner(
            MethodVisitor next, MethodFacts facts, String className, String name, List<String> volatileFields) {
        super(Opcodes.ASM9, next);
        this.facts = facts;
        this.className = className;
        this.name = name;
        this.volatileFields = volatileFields;
    }

    private void add(Kind kind) {
        estimator.instruction(kind);
        afterConstant = false;
    }

    private void move(boolean constant) {
        estimator.move();
        afterConstant = constant;
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        handlers.add(OffsetReader.offsetOf(handler));
        mv.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitLabel(Label label) {
        int offset = OffsetReader.offsetOf(label);
        estimator.label(offset, handlers.contains(offset));
        mv.visitLabel(label);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IDIV && opcode <= Opcodes.DREM) {
            // the JIT turns a division by a constant into a multiplication
            add(afterConstant ? Kind.ARITHMETIC : Kind.DIVISION);
        } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.DCMPG) {
            add(Kind.ARITHMETIC);
        } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SASTORE) {
            add(Kind.ARRAY);
        } else if (opcode == Opcodes.ARRAYLENGTH) {
            add(Kind.FIELD);
        } else {
            move(opcode <= Opcodes.DCONST_1);
        }
        if (opcode == Opcodes.ATHROW) {
            estimator.thrown();
        }
        mv.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        move(true);
        mv.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitLdcInsn(Object value) {
        move(true);
        mv.visitLdcInsn(value);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        move(false);
        mv.visitVarInsn(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        add(Kind.ARITHMETIC);
        mv.visitIincInsn(variable, increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.CHECKCAST || opcode == Opcodes.INSTANCEOF) {
            add(Kind.TYPE_CHECK);
        } else {
            // allocations are counted exactly
            move(false);
        }
        mv.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
        boolean fenced = (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC)
                && owner.equals(className)
                && volatileFields.contains(field);
        add(fenced ? Kind.VOLATILE_WRITE : Kind.FIELD);
        mv.visitFieldInsn(opcode, owner, field, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String method, String descriptor, boolean isInterface) {
        add(
                switch (opcode) {
                    case Opcodes.INVOKEVIRTUAL -> Kind.VIRTUAL_CALL;
                    case Opcodes.INVOKEINTERFACE -> Kind.INTERFACE_CALL;
                    default -> Kind.DIRECT_CALL;
                });
        mv.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String method, String descriptor, Handle bootstrap, Object... arguments) {
        add(Kind.DIRECT_CALL);
        mv.visitInvokeDynamicInsn(method, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        if (opcode == Opcodes.GOTO) {
            move(false);
        } else {
            add(Kind.BRANCH);
        }
        estimator.jumped(OffsetReader.offsetOf(label));
        mv.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
        add(Kind.BRANCH);
        mv.visitTableSwitchInsn(min, max, dflt, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
        add(Kind.BRANCH);
        mv.visitLookupSwitchInsn(dflt, keys, labels);
    }

    @Override
    public void visitEnd() {
        mv.visitEnd();
        facts.mix = estimator.mix(className, name, facts).bits();
    }
}
