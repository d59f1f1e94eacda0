package dev.postage.agent.instrument.clock;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Connects a method that is not counted to the virtual clock, so that it sees the same time as the rest of the program.
 */
public final class ClockMethodVisitor extends MethodVisitor {
    private final ClockCalls clock;

    public ClockMethodVisitor(MethodVisitor next, ClockCalls clock) {
        super(Opcodes.ASM9, next);
        this.clock = clock;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        clock.emit(mv, opcode, owner, name, descriptor, ofInterface);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        mv.visitMaxs(maxStack + ClockCalls.STACK, maxLocals);
    }
}
