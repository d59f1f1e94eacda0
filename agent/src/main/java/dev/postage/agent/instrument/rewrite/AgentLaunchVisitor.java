package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.plan.CounterCalls;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Patches the JDK's {@code InstrumentationImpl} to report each agent that it starts, since one that attaches later is
 * not on the command line. Also mutes the module lookups that it does before calling transformers.
 */
public final class AgentLaunchVisitor extends ClassVisitor {
    private static final String STARTER = "sun/instrument/InstrumentationImpl";
    private static final String ATTACHED_AGENTS = "dev/postage/agent/boot/PostageAttachedAgents";
    private static final String START = "loadClassAndStartAgent";
    private static final String SHOW = "transform";
    private static final String MODULE = ")Ljava/lang/Module;";
    private static final String DESCRIPTOR = "(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;)V";
    private static final int STACK = 2;

    private AgentLaunchVisitor(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Whether the class is {@code InstrumentationImpl}. */
    public static boolean concerns(String internalName) {
        return internalName.equals(STARTER);
    }

    /** Returns the patched class. */
    public static byte[] reported(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new AgentLaunchVisitor(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = cv.visitMethod(access, name, descriptor, signature, exceptions);
        if (name.equals(SHOW)) {
            return new Show(next);
        }
        return name.equals(START) && descriptor.equals(DESCRIPTOR) ? new Start(next) : next;
    }

    /**
     * Mutes the lookup of a class's module, which the JDK does if the JVM passes none, as for a package's first class.
     */
    private static final class Show extends MethodVisitor {
        private Show(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean module = descriptor.endsWith(MODULE);
            if (module) {
                CounterCalls.mutes(mv, CounterCalls.COUNTERS);
            }
            mv.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            if (module) {
                CounterCalls.unmutes(mv, CounterCalls.COUNTERS);
            }
        }
    }

    private static final class Start extends MethodVisitor {
        private Start(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            mv.visitCode();
            mv.visitVarInsn(Opcodes.ALOAD, 1); // class
            mv.visitVarInsn(Opcodes.ALOAD, 2); // class, method
            CounterCalls.call(mv, ATTACHED_AGENTS, "agentStarts", "(Ljava/lang/String;Ljava/lang/String;)V"); // (empty)
        }

        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            mv.visitMaxs(Math.max(STACK, maxStack), maxLocals);
        }
    }
}
