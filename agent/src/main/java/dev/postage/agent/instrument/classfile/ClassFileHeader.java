package dev.postage.agent.instrument.classfile;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;

/** Reads and checks the name and version of a class file. */
public final class ClassFileHeader {
    /** The newest version ASM reads; to be raised together with ByteBuddy. */
    static final int NEWEST = Opcodes.V28;

    /** A class file's major version minus this is the Java release. */
    private static final int BEFORE_JAVA_1 = 44;

    private static final int VERSION = 6;
    private static final int LENGTH = 10;

    private ClassFileHeader() {}

    /**
     * Returns the internal name of a class that was defined without one.
     *
     * @throws InstrumentationException if the file is unreadable
     */
    public static String name(byte[] classFile) {
        require(classFile);
        try {
            return new ClassReader(classFile).getClassName();
        } catch (RuntimeException e) {
            throw unreadable(e);
        }
    }

    /**
     * Checks the version, to give a clearer error than ASM would.
     *
     * @throws InstrumentationException if the version is too new or the file is too short to have one
     */
    public static void require(byte[] classFile) {
        if (classFile.length < LENGTH) {
            throw new InstrumentationException("its class file is truncated after " + classFile.length + " bytes");
        }
        int version = ((classFile[VERSION] & 0xFF) << 8) + (classFile[VERSION + 1] & 0xFF);
        if (version > NEWEST) {
            throw new InstrumentationException("class file version " + version + " (Java " + (version - BEFORE_JAVA_1)
                    + ") is too new; the agent supports up to " + NEWEST + " (Java " + (NEWEST - BEFORE_JAVA_1)
                    + "). Upgrade Postage or compile the class for an older Java");
        }
    }

    public static InstrumentationException unreadable(RuntimeException e) {
        return new InstrumentationException(
                "its class file is damaged or uses a feature that ASM does not support:  " + e, e);
    }
}
