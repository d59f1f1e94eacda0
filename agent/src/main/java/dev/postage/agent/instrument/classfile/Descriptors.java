package dev.postage.agent.instrument.classfile;

import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Reduces method descriptors to what matters for the operand stack and the local variables. */
public final class Descriptors {
    private Descriptors() {}

    /**
     * A descriptor as the operand stack sees it, with one letter for each operand, starting with the receiver: {@code L} for any
     * reference, and {@code I} for an int or anything narrower. That of {@code String.charAt} is {@code (LI)I}.
     */
    public static String shape(boolean hasReceiver, String descriptor) {
        StringBuilder shape = new StringBuilder(hasReceiver ? "(L" : "(");
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            shape.append(letter(argument));
        }
        return shape.append(')').append(letter(Type.getReturnType(descriptor))).toString();
    }

    /** The letter of the receiver or parameter that a method has in a local variable; {@code V} if none starts there. */
    public static char parameterIn(int variable, int access, String descriptor) {
        String shape = shape((access & Opcodes.ACC_STATIC) == 0, descriptor);
        int slot = 0;
        for (int i = 1; shape.charAt(i) != ')'; i++) {
            if (slot == variable) {
                return shape.charAt(i);
            }
            slot += shape.charAt(i) == 'J' || shape.charAt(i) == 'D' ? 2 : 1;
        }
        return 'V';
    }

    private static char letter(Type type) {
        return switch (type.getSort()) {
            case Type.ARRAY, Type.OBJECT -> 'L';
            case Type.BOOLEAN, Type.BYTE, Type.CHAR, Type.SHORT -> 'I';
            default -> type.getDescriptor().charAt(0);
        };
    }
}
