package dev.postage.agent.instrument.scan;

import net.bytebuddy.jar.asm.Opcodes;

/**
 * The methods that have bytecode but can't be instrumented. Their instructions are counted at the call site instead.
 */
public final class UninstrumentedCallee {
    private static final String EVENTS = "jdk/internal/event/";

    private UninstrumentedCallee() {}

    /** Returns how many instructions to add for the callee; 0 if it counts its own. */
    public static int instructions(int opcode, String owner, String name, String descriptor) {
        if (opcode == Opcodes.INVOKESPECIAL && owner.equals("java/lang/Object") && name.equals("<init>")) {
            // a single return, which runs on an uninitialised object
            return 1;
        }
        return opcode == Opcodes.INVOKEVIRTUAL && owner.startsWith(EVENTS) ? ofEvent(name, descriptor) : 0;
    }

    /**
     * Whether a method handle may reach {@code Object.<init>} through this call. Its last argument decides at run time.
     */
    public static boolean mayLinkObjectInit(int opcode, String owner, String name, String descriptor) {
        return opcode == Opcodes.INVOKESTATIC
                && owner.equals("java/lang/invoke/MethodHandle")
                && name.equals("linkToSpecial")
                && descriptor.equals("(Ljava/lang/Object;Ljava/lang/invoke/MemberName;)V");
    }

    /**
     * Returns the instructions that a method of a JFR event executes while no recording runs. HotSpot adds these
     * methods to each event class after all agents have seen it.
     */
    public static int ofEvent(String name, String descriptor) {
        return switch (name + descriptor) {
            case "begin()V", "end()V", "commit()V" -> 1;
            case "isEnabled()Z", "shouldCommit()Z" -> 2;
            default -> 0;
        };
    }
}
