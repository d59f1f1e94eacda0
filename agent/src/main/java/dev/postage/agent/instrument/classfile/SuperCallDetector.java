package dev.postage.agent.instrument.classfile;

import net.bytebuddy.jar.asm.Opcodes;

/** Finds the {@code super(...)} or {@code this(...)} call while a constructor's instructions are visited in order. */
public final class SuperCallDetector {
    private final boolean constructor;
    private final String thisName;
    private final String superName;
    private int uninitialised;

    public SuperCallDetector(boolean constructor, String thisName, String superName) {
        this.constructor = constructor;
        this.thisName = thisName;
        this.superName = superName;
    }

    /** An instance was created by {@code new}; its own constructor is still to be called. */
    public void created() {
        uninitialised++;
    }

    /** Whether this call, if it were the next instruction, would be the one that initialises {@code this}. */
    public boolean initialises(String owner, String name) {
        return constructor
                && uninitialised == 0
                && name.equals("<init>")
                && (owner.equals(thisName) || owner.equals(superName));
    }

    /** Whether a constructor of this class is called with {@code this(...)}, and not with {@code super(...)}. */
    public boolean isThisClass(String owner) {
        return owner.equals(thisName);
    }

    /** Visits a call, and returns whether it is the one that initialises {@code this}. */
    public boolean initialised(int opcode, String owner, String name) {
        if (opcode != Opcodes.INVOKESPECIAL || !name.equals("<init>")) {
            return false;
        }
        if (initialises(owner, name)) {
            return true;
        }
        if (uninitialised > 0) {
            uninitialised--;
        }
        return false;
    }
}
