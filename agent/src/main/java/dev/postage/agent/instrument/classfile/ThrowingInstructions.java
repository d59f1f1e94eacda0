package dev.postage.agent.instrument.classfile;

import net.bytebuddy.jar.asm.Opcodes;

/**
 * Knows which instructions can throw (JVMS 6.5). The count must be up to date before each of them, including that
 * instruction, or it would be wrong when an exception leaves the basic block.
 */
public final class ThrowingInstructions {

    private ThrowingInstructions() {}

    /** Whether an instruction without operands can throw. */
    public static boolean plain(int opcode) {
        return switch (opcode) {
            case Opcodes.IALOAD,
                    Opcodes.LALOAD,
                    Opcodes.FALOAD,
                    Opcodes.DALOAD,
                    Opcodes.AALOAD,
                    Opcodes.BALOAD,
                    Opcodes.CALOAD,
                    Opcodes.SALOAD,
                    Opcodes.IASTORE,
                    Opcodes.LASTORE,
                    Opcodes.FASTORE,
                    Opcodes.DASTORE,
                    Opcodes.AASTORE,
                    Opcodes.BASTORE,
                    Opcodes.CASTORE,
                    Opcodes.SASTORE,
                    Opcodes.IDIV,
                    Opcodes.LDIV,
                    Opcodes.IREM,
                    Opcodes.LREM,
                    Opcodes.ARRAYLENGTH,
                    Opcodes.ATHROW,
                    Opcodes.MONITORENTER -> true;
            default -> false;
        };
    }

    /** Whether loading the constant can throw: constants that have to be resolved or computed. */
    public static boolean constant(Object value) {
        return !(value instanceof Number || value instanceof String);
    }
}
