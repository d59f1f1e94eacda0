package dev.postage.agent.instrument.classfile;

import net.bytebuddy.jar.asm.Type;

/** Array types: the codes of {@code newarray} (JVMS table 6.5.newarray-A) and readable names. */
public final class ArrayTypes {
    /** The code that stands for an array of references; {@code newarray} itself has none. */
    public static final int REFERENCE = 1;

    private ArrayTypes() {}

    /** Name of the array type of a {@code newarray} code. */
    public static String name(int code) {
        return switch (code) {
            case 4 -> "boolean[]";
            case 5 -> "char[]";
            case 6 -> "float[]";
            case 7 -> "double[]";
            case 8 -> "byte[]";
            case 9 -> "short[]";
            case 10 -> "int[]";
            case 11 -> "long[]";
            default ->
                throw new IllegalArgumentException("newarray has type code " + code + ", which is outside 4 to 11");
        };
    }

    /** Name of the array of the element type, given as an internal name or array descriptor. */
    public static String of(String element) {
        return Type.getObjectType(element).getClassName() + "[]";
    }

    /** Name of the type with the descriptor. */
    public static String readable(String descriptor) {
        return Type.getType(descriptor).getClassName();
    }
}
