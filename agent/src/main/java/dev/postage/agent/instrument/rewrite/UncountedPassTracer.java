package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.plan.InvocationCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Makes code that cannot be counted report each call and each loop iteration, in at most six bytes each. Calls alone
 * would miss a method that is entered once and then loops over the messages.
 */
public final class UncountedPassTracer extends ClassVisitor {
    private final String method;
    private final int number;

    private UncountedPassTracer(ClassWriter writer, String method, int number) {
        super(Opcodes.ASM9, writer);
        this.method = method;
        this.number = number;
    }

    /**
     * Returns the new class file; empty if the class is unreadable or has no room even for this.
     *
     * @param method a name with its descriptor; empty for the whole class
     * @param number what the code passes to {@code PostageUncounted}
     */
    public static Optional<byte[]> trace(byte[] classFile, String method, int number) {
        try {
            ClassReader reader = new ClassReader(classFile);
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new UncountedPassTracer(writer, method, number), 0);
            return Optional.of(writer.toByteArray());
        } catch (RuntimeException | Error e) {
            return Optional.empty();
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodVisitor next = cv.visitMethod(access, name, descriptor, signature, thrown);
        return method.isEmpty() || method.equals(name + descriptor) ? new Passes(next) : next;
    }

    private final class Passes extends MethodVisitor {
        /**
         * The labels seen so far. This is not a set, because hashing a label would use up one of the program's identity
         * hash codes.
         */
        private final List<Label> visited = new ArrayList<>();

        Passes(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            mv.visitCode();
            InvocationCalls.passesUncounted(mv, number);
        }

        @Override
        public void visitLabel(Label label) {
            visited.add(label);
            mv.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            reportIfBackward(target);
            mv.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
            reportIfBackward(otherwise, targets);
            mv.visitTableSwitchInsn(min, max, otherwise, targets);
        }

        @Override
        public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
            reportIfBackward(otherwise, targets);
            mv.visitLookupSwitchInsn(otherwise, keys, targets);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            if (stack >= 0xFFFF) {
                throw new IllegalStateException("the operand stack has no free slot");
            }
            mv.visitMaxs(stack + 1, locals);
        }

        private void reportIfBackward(Label target, Label... others) {
            boolean backward = visited.contains(target);
            for (Label other : others) {
                backward |= visited.contains(other);
            }
            if (backward) {
                InvocationCalls.passesUncounted(mv, number);
            }
        }
    }
}
