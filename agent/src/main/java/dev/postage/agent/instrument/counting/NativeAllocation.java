package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.classfile.ArrayTypes;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.sites.AllocationSite;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** The kinds of native methods that return a new object. These allocations are counted at the call site. */
public enum NativeAllocation {
    NONE,
    /** {@code clone} of an array, {@code Object.clone} itself, an instance made by Unsafe. */
    ONE,
    /** {@code Array.newInstance} and similar methods, which may create nested arrays. */
    ARRAYS,
    /** {@code clone} that is {@code Object.clone} unless a class overrides it. */
    CLONE;

    public static NativeAllocation at(int opcode, String owner, String name, String descriptor) {
        if (!descriptor.endsWith(")Ljava/lang/Object;")) {
            return NONE;
        }
        if (name.equals("clone") && descriptor.equals("()Ljava/lang/Object;")) {
            return clone(opcode, owner);
        }
        if (owner.equals("jdk/internal/misc/Unsafe") && name.equals("allocateInstance")) {
            return ONE;
        }
        if (owner.equals("java/lang/reflect/Array") && (name.equals("newArray") || name.equals("multiNewArray"))) {
            return ARRAYS;
        }
        return NONE;
    }

    private static NativeAllocation clone(int opcode, String owner) {
        if (owner.startsWith("[") || (opcode == Opcodes.INVOKESPECIAL && owner.equals("java/lang/Object"))) {
            return ONE;
        }
        return opcode == Opcodes.INVOKESPECIAL || opcode == Opcodes.INVOKEVIRTUAL ? CLONE : NONE;
    }

    public void before(MethodVisitor mv, MethodPlan plan, int opcode, String owner) {
        if (this != CLONE) {
            return;
        }
        int slot = plan.sites().measured(AllocationSite.COUNTED_ELSEWHERE);
        if (opcode == Opcodes.INVOKEVIRTUAL) {
            mv.visitInsn(Opcodes.ACONST_NULL); // original, null
            CounterCalls.cloning(mv, plan, "Ljava/lang/Class;", slot);
        } else if (plan.classConstants()) {
            mv.visitLdcInsn(Type.getObjectType(owner)); // original, class
            CounterCalls.cloning(mv, plan, "Ljava/lang/Class;", slot);
        } else {
            mv.visitLdcInsn(owner.replace('/', '.')); // original, name
            CounterCalls.cloning(mv, plan, "Ljava/lang/String;", slot);
        }
    }

    public void after(MethodVisitor mv, MethodPlan plan, String owner) {
        if (this == ONE) {
            boolean known = owner.startsWith("[");
            String type = known ? ArrayTypes.readable(owner) : AllocationSite.COUNTED_ELSEWHERE;
            CounterCalls.made(
                    mv, plan, known ? "object" : "instance", plan.sites().measured(type));
        } else if (this == ARRAYS) {
            CounterCalls.made(mv, plan, "instances", plan.sites().measured(AllocationSite.COUNTED_ELSEWHERE));
        }
    }
}
