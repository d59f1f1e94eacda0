package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import java.util.Set;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Emits the code around calls of {@code Intrinsics} that keeps allocation counts independent of the JIT compiler. */
public final class IntrinsicCall {
    private static final Set<String> BOXES = Set.of(
            "java/lang/Boolean",
            "java/lang/Byte",
            "java/lang/Character",
            "java/lang/Short",
            "java/lang/Integer",
            "java/lang/Long",
            "java/lang/Float",
            "java/lang/Double");

    private static final String ARRAY = "(array by an intrinsic)";

    /** The local variable of the last parameter of {@code BigInteger.multiplyToLen}. */
    private static final int GIVEN = 4;

    private IntrinsicCall() {}

    /** Whether the callee is not counted and returns a new object or array. */
    private static boolean allocates(String owner, String name, String descriptor) {
        return switch (owner) {
            case "java/util/Arrays" ->
                (name.equals("copyOf") || name.equals("copyOfRange"))
                        && descriptor.startsWith("([Ljava/lang/Object;")
                        && descriptor.endsWith("Ljava/lang/Class;)[Ljava/lang/Object;");
            case "java/lang/StringUTF16" -> name.equals("toBytes") && descriptor.equals("([CII)[B");
            case "jdk/internal/misc/Unsafe" -> name.equals("allocateUninitializedArray0") && descriptor.endsWith(";");
            default -> false;
        };
    }

    /** Whether the call is {@code BigInteger}'s, which returns either a new array or the caller's last parameter. */
    private static boolean mayAllocate(String owner, String name, String descriptor) {
        return owner.equals("java/math/BigInteger")
                && name.equals("implMultiplyToLen")
                && descriptor.equals("([II[II[I)[I");
    }

    /** Whether the call may need a slot for what it allocates. */
    static boolean counts(String owner, String name, String descriptor) {
        return allocates(owner, name, descriptor) || mayAllocate(owner, name, descriptor);
    }

    /**
     * Stack: unchanged. Makes a string builder escape before {@code toString}, so that the JIT compiler can't fuse its
     * calls.
     */
    public static void before(MethodVisitor mv, int opcode, String owner, String name) {
        if (opcode == Opcodes.INVOKEVIRTUAL && name.equals("toString") && isBuilder(owner)) {
            escape(mv);
        }
    }

    private static boolean isBuilder(String owner) {
        return owner.equals("java/lang/StringBuilder") || owner.equals("java/lang/StringBuffer");
    }

    /**
     * Stack: unchanged. Counts the callee's allocation, makes a boxed value escape, or replaces a result that differs
     * in compiled code with the interpreter's.
     */
    public static void after(
            MethodVisitor mv, MethodPlan plan, int opcode, String owner, String name, String descriptor) {
        if (allocates(owner, name, descriptor)) {
            CounterCalls.made(mv, plan, "object", plan.sites().measured(ARRAY));
        } else if (mayAllocate(owner, name, descriptor)) {
            CounterCalls.madeUnless(mv, plan, GIVEN, plan.sites().measured(ARRAY));
        } else if (opcode == Opcodes.INVOKESTATIC && boxes(owner, name, descriptor)) {
            escape(mv);
        } else if (name.equals("isCompileConstant")
                && descriptor.endsWith(")Z")
                && owner.equals("java/lang/invoke/MethodHandleImpl")) {
            mv.visitInsn(Opcodes.POP); // (empty)
            mv.visitInsn(Opcodes.ICONST_0); // false
        }
    }

    private static boolean boxes(String owner, String name, String descriptor) {
        return name.equals("valueOf") && BOXES.contains(owner) && !descriptor.startsWith("(Ljava");
    }

    private static void escape(MethodVisitor mv) {
        mv.visitInsn(Opcodes.DUP); // object, object
        CounterCalls.call(mv, CounterCalls.ALLOCATIONS, "escape", "(Ljava/lang/Object;)V"); // object
    }
}
