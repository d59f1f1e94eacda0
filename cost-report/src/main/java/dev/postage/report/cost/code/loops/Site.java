package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.code.classes.MainCode;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** An instruction of the main code that makes a call, creates a function or gets an association. */
record Site(MainCode.Method method, AbstractInsnNode at) {
    boolean isFunction() {
        return at instanceof InvokeDynamicInsnNode;
    }

    /** What it calls, or makes a function of. */
    MainCode.Target target() {
        return MainCode.Target.of(at).orElseThrow();
    }
}
