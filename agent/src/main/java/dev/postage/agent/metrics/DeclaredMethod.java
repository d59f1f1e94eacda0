package dev.postage.agent.metrics;

import net.bytebuddy.jar.asm.Opcodes;

/**
 * One declaration of a method with the name that a {@code calls} metric looks for.
 *
 * @param forwardsTo for a bridge method or the method of a lambda's class, the descriptor of the method with the same name that it
 *     calls; otherwise empty
 * @param bridge whether it is a bridge that only passes the call on to that method of the same object, which counts it
 */
record DeclaredMethod(int access, String descriptor, String forwardsTo, boolean bridge) {
    /** Whether it has any of these access flags. */
    boolean is(int flags) {
        return (access & flags) != 0;
    }

    /** Whether subclasses inherit it and can override it. */
    boolean isVirtual() {
        return !is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE);
    }
}
