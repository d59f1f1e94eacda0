package dev.postage.agent.instrument.ahead;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassTooLargeException;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodTooLargeException;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Combines a class of the JDK with its instrumented version, so that a JVM can start with it. Each method has both bodies, and
 * chooses one by the {@link CountingSwitch}.
 *
 * <p>Until the switch is set, the JVM runs the original code at nearly full speed and needs no counters. Setting it has the effect of a
 * retransformation: running methods finish as they began, and the instrumented code links its own lambdas and method handles.
 *
 * <p>Retransforming the classes that load before the agent would be much slower. Starting with only the instrumented
 * bodies would slow down the JVM's own start, need counters from its first instruction, and leave its early lambdas
 * linked to uncounted code.
 */
public final class SwitchedClass {
    private static final byte METHOD_TAG = 10;

    private final String className;
    private final ClassWriter writer;
    private final Map<String, OriginalBody> bodies = new HashMap<>();

    /** The constants that {@link OriginalBody#visitMethodInsn} has disguised. */
    private final List<Integer> disguised = new ArrayList<>();

    private boolean takesJar;
    private Optional<byte[]> classFile = Optional.empty();

    /** @param instrumented with its class number */
    public SwitchedClass(byte[] original, byte[] instrumented) {
        ClassReader counted = new ClassReader(instrumented);
        className = counted.getClassName();
        writer = new ClassWriter(counted, 0);
        new ClassReader(original).accept(new Originals(), ClassReader.EXPAND_FRAMES);
        // While loading a class, the JVM notes whether its finalizer is empty, and adds members to Flight Recorder's
        // events.
        if (!bodies.containsKey("finalize()V") && !className.startsWith("jdk/internal/event/")) {
            counted.accept(new Instrumented(), ClassReader.EXPAND_FRAMES);
            classFile = written();
        }
    }

    /** The combined class; empty if it has to be retransformed instead. */
    public Optional<byte[]> classFile() {
        return classFile;
    }

    /** Whether this is the class that sets {@link CountingSwitch#PATCH}. */
    public boolean takesJar() {
        return takesJar && classFile.isPresent();
    }

    private Optional<byte[]> written() {
        try {
            byte[] bytes = writer.toByteArray();
            if (!disguised.isEmpty()) {
                restoreTags(bytes);
            }
            return Optional.of(bytes);
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            return Optional.empty();
        }
    }

    private void restoreTags(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        for (int constant : disguised) {
            bytes[reader.getItem(constant) - 1] = METHOD_TAG;
        }
    }

    /** The local variables with which a method starts, as a stack map frame lists them. */
    private Object[] parameters(int access, String name, String descriptor) {
        List<Object> locals = new ArrayList<>();
        if ((access & Opcodes.ACC_STATIC) == 0) {
            locals.add(name.equals("<init>") ? Opcodes.UNINITIALIZED_THIS : className);
        }
        for (Type type : Type.getArgumentTypes(descriptor)) {
            locals.add(
                    switch (type.getSort()) {
                        case Type.OBJECT, Type.ARRAY -> type.getInternalName();
                        case Type.LONG -> Opcodes.LONG;
                        case Type.DOUBLE -> Opcodes.DOUBLE;
                        case Type.FLOAT -> Opcodes.FLOAT;
                        default -> Opcodes.INTEGER;
                    });
        }
        return locals.toArray();
    }

    /** Copies the original class, and leaves its methods open. */
    private final class Originals extends ClassVisitor {
        Originals() {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            OriginalBody body = new OriginalBody(
                    cv.visitMethod(access, name, descriptor, signature, exceptions),
                    parameters(access, name, descriptor),
                    CountingSwitch.readsPatches(className, name));
            bodies.put(name + descriptor, body);
            return body;
        }
    }

    private final class OriginalBody extends MethodVisitor {
        private final Label end = new Label();
        private final Object[] parameters;
        private final boolean readsPatches;

        OriginalBody(MethodVisitor next, Object[] parameters, boolean readsPatches) {
            super(Opcodes.ASM9, next);
            this.parameters = parameters;
            this.readsPatches = readsPatches;
        }

        @Override
        public void visitCode() {
            mv.visitCode();
            CountingSwitch.jumpIfOn(mv, end);
            if (readsPatches) {
                CountingSwitch.takeJar(mv);
                takesJar = true;
            }
        }

        /**
         * The JVM links calls of a handle once per constant, possibly to a hidden class that is not instrumented. ASM only gives this
         * body a constant of its own if that looks like a method of an interface.
         */
        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            boolean ofHandle = opcode == Opcodes.INVOKEVIRTUAL
                    && (owner.equals("java/lang/invoke/MethodHandle") || owner.equals("java/lang/invoke/VarHandle"));
            if (ofHandle) {
                disguised.add(writer.newMethod(owner, name, descriptor, true));
            }
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface || ofHandle);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            mv.visitLabel(end);
            mv.visitFrame(Opcodes.F_NEW, parameters.length, parameters, 0, new Object[0]);
            // the next body may begin with a frame too
            mv.visitInsn(Opcodes.NOP);
        }
    }

    /** Appends the instrumented code to each method. It needs at least the stack and the variables of the original. */
    private final class Instrumented extends ClassVisitor {
        Instrumented() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitCode() {
                    // not earlier, or the method would get its annotations twice
                    mv = bodies.get(name + descriptor).getDelegate();
                }

                @Override
                public void visitMaxs(int stack, int locals) {
                    mv.visitMaxs(Math.max(takesJar ? CountingSwitch.STACK : 1, stack), locals);
                }
            };
        }
    }
}
