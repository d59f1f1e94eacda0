package dev.postage.agent.heap;

import java.util.ArrayList;
import java.util.List;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Finds the string literals of the agent's classes. The JVM keeps each one that has been used, in a place that no field leads to, and
 * a run that misses the class cache uses many more of them.
 */
final class OwnConstants {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final int STRING_TAG = 8;

    private OwnConstants() {}

    /**
     * The interned literals of all loaded classes of the agent, whether they have been used or not. Call it at most once, and not
     * after {@link #discard}.
     */
    static List<String> interned() {
        List<String> literals = new ArrayList<>();
        for (Object[] pair = takeClassFiles(); pair.length > 0; pair = (Object[]) pair[1]) {
            addLiterals(new ClassReader((byte[]) pair[0]), literals);
        }
        return literals;
    }

    /** Frees the class files that the agent's loader keeps for {@link #interned}. */
    static void discard() {
        var unused = takeClassFiles();
    }

    /** Reading the jar again would be slow, because the code that does so is instrumented by now. */
    private static Object[] takeClassFiles() {
        ClassLoader loader = OwnConstants.class.getClassLoader();
        long field = UNSAFE.objectFieldOffset(loader.getClass(), "classFiles");
        synchronized (loader) {
            return (Object[]) UNSAFE.getAndSetReference(loader, field, null);
        }
    }

    private static void addLiterals(ClassReader classFile, List<String> literals) {
        char[] buffer = new char[classFile.getMaxStringLength()];
        for (int i = 1; i < classFile.getItemCount(); i++) {
            // 0 for the second slot of a long or double
            int offset = classFile.getItem(i);
            if (offset > 0 && classFile.readByte(offset - 1) == STRING_TAG) {
                literals.add(((String) classFile.readConst(i, buffer)).intern());
            }
        }
    }
}
