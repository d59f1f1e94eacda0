package dev.postage.agent.instrument.plan;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Emits the calls that record what happens during a test or listener, in a JVM that counts each separately. */
public final class InvocationCalls {
    private static final String INVOCATIONS = "dev/postage/agent/boot/PostageInvocations";
    private static final String UNCOUNTED = "dev/postage/agent/boot/PostageUncounted";
    private static final String DELIVERIES = "dev/postage/agent/boot/PostageDeliveries";

    private InvocationCalls() {}

    /** Stack: unchanged; a method that does one-time work is entered. */
    static void oneTimeBegins(MethodVisitor mv) {
        CounterCalls.call(mv, INVOCATIONS, "oneTimeBegins", "()V");
    }

    /** Stack: unchanged; that one-time method is left. */
    static void oneTimeEnds(MethodVisitor mv) {
        CounterCalls.call(mv, INVOCATIONS, "oneTimeEnds", "()V");
    }

    /** Stack: unchanged; a method begins that may be the body of a generated test. */
    static void generatedTestBegins(MethodVisitor mv, int method) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // this, class
        CounterCalls.push(mv, method); // this, class, method
        CounterCalls.call(mv, DELIVERIES, "generatedTestBegins", "(Ljava/lang/Object;II)V"); // (empty)
    }

    /** Stack: unchanged; a method begins that runs around tests, or that runs a container of tests. */
    static void setUpBegins(MethodVisitor mv, boolean isStatic, int method, boolean container) {
        if (isStatic) {
            mv.visitInsn(Opcodes.ACONST_NULL); // null for this
        } else {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        }
        CounterCalls.slot(mv, CounterCalls.NO_PAGE, method); // this, class, method
        CounterCalls.push(mv, container ? 1 : 0); // this, class, method, container
        CounterCalls.call(mv, MeteredClass.SCAFFOLDING, "setUpBegins", "(Ljava/lang/Object;IIZ)V"); // (empty)
    }

    /** Stack: unchanged; a set-up method ends. */
    static void setUpEnds(MethodVisitor mv, boolean thrown) {
        CounterCalls.push(mv, thrown ? 1 : 0); // thrown
        CounterCalls.call(mv, MeteredClass.SCAFFOLDING, "setUpEnds", "(Z)V"); // (empty)
    }

    /** Stack: unchanged; reports the arguments of a test that has just begun. */
    static void arguments(MethodVisitor mv, int access, String descriptor) {
        int local = (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            mv.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), local); // argument
            CounterCalls.call(mv, INVOCATIONS, "argument", "(" + passedAs(parameter) + ")V"); // (empty)
            local += parameter.getSize();
        }
    }

    private static String passedAs(Type parameter) {
        return switch (parameter.getSort()) {
            case Type.OBJECT, Type.ARRAY -> "Ljava/lang/Object;";
            case Type.LONG, Type.FLOAT, Type.DOUBLE -> parameter.getDescriptor();
            default -> "I";
        };
    }

    /** Stack: unchanged; code of this name is entered, which could not be instrumented. */
    public static void runsUncounted(MethodVisitor mv, String name) {
        mv.visitLdcInsn(name); // name
        CounterCalls.call(mv, INVOCATIONS, "runsUncounted", "(Ljava/lang/String;)V"); // (empty)
    }

    /** Reports a call or a loop iteration of the uncounted code with this number. Needs one stack slot. */
    public static void passesUncounted(MethodVisitor mv, int number) {
        mv.visitLdcInsn(number); // number
        CounterCalls.call(mv, UNCOUNTED, "passes", "(I)V"); // (empty)
    }

    /** Stack: exception -> exception. */
    public static void unwinds(MethodVisitor mv) {
        mv.visitInsn(Opcodes.DUP); // exception, exception
        CounterCalls.call(mv, INVOCATIONS, "unwinds", "(Ljava/lang/Throwable;)V"); // exception
    }
}
