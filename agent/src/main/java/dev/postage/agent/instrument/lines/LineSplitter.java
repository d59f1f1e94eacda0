package dev.postage.agent.instrument.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.classfile.OffsetSet;
import dev.postage.agent.instrument.rewrite.CountingMethodVisitor;
import dev.postage.agent.instrument.scan.MethodFacts;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Splits a method into {@linkplain SourceSite sites} while it is instrumented. A site begins with each line, at each target
 * of a jump or an exception, and before and after each call. Its code can thus only be reached through its beginning.
 */
public final class LineSplitter extends MethodVisitor {
    private static final int NO_LINE = -1;

    private final CountingMethodVisitor counting;
    private final LineDigests lines;
    private final OffsetSet targets;
    private int line = NO_LINE;

    /** Whether the next instruction begins a site. The code for that has to follow the instruction's labels and frame. */
    private boolean begins;

    public LineSplitter(CountingMethodVisitor counting, LineDigests lines, MethodFacts facts) {
        super(Opcodes.ASM9, counting);
        this.counting = counting;
        this.lines = lines;
        this.targets = facts.targets;
    }

    @Override
    public void visitLabel(Label label) {
        begins |= targets.contains(OffsetReader.offsetOf(label));
        super.visitLabel(label);
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
        begins = true;
        super.visitLineNumber(number, start);
    }

    private void beforeInstruction() {
        if (begins) {
            begin("");
            begins = false;
        }
    }

    private void beforeCall(String callee) {
        begin(callee);
        begins = true;
    }

    /** Code before the first line, such as Kotlin's checks of parameters, counts as the method as a whole. */
    private void begin(String callee) {
        if (line == NO_LINE) {
            counting.continueAsWhole();
        } else {
            counting.continueAt(lines.site(line, callee));
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (counting.superCall().initialises(owner, name)) {
            beforeCall(counting.superCall().isThisClass(owner) ? SourceSite.THIS : SourceSite.SUPER);
        } else {
            beforeCall(Type.getObjectType(owner).getClassName() + "#" + name);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        beforeCall(
                switch (bootstrap.getOwner()) {
                    case "java/lang/invoke/StringConcatFactory" -> SourceSite.CONCATENATION;
                    case "java/lang/invoke/LambdaMetafactory" -> SourceSite.LAMBDA;
                    default -> bootstrap.getOwner().replace('/', '.') + "#" + name;
                });
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitInsn(int opcode) {
        beforeInstruction();
        super.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        beforeInstruction();
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        beforeInstruction();
        super.visitVarInsn(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        beforeInstruction();
        super.visitIincInsn(variable, increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        beforeInstruction();
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        beforeInstruction();
        super.visitMultiANewArrayInsn(descriptor, dimensions);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        beforeInstruction();
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        beforeInstruction();
        super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitLdcInsn(Object value) {
        beforeInstruction();
        super.visitLdcInsn(value);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
        beforeInstruction();
        super.visitTableSwitchInsn(min, max, dflt, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
        beforeInstruction();
        super.visitLookupSwitchInsn(dflt, keys, labels);
    }
}
