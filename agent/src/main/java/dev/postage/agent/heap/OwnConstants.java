package dev.postage.agent.heap;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Finds the string literals of the agent's classes. The JVM keeps each one that has been used, in a place that no field leads to, and
 * a run that misses the class cache uses many more of them.
 */
final class OwnConstants {
    private static final int STRING_TAG = 8;

    private OwnConstants() {}

    /**
     * The interned literals of all loaded classes of the agent, whether they have been used or not.
     *
     * @throws IOException if the agent's jar cannot be read
     */
    static List<String> interned(Instrumentation vm) throws IOException {
        ClassLoader loader = OwnConstants.class.getClassLoader();
        List<String> literals = new ArrayList<>();
        for (Class<?> type : vm.getInitiatedClasses(loader)) {
            if (type.getClassLoader() == loader && !type.isArray()) {
                try (InputStream in = loader.getResourceAsStream(
                        type.getName().replace('.', '/').concat(".class"))) {
                    if (in != null) {
                        addLiterals(new ClassReader(in.readAllBytes()), literals);
                    }
                }
            }
        }
        return literals;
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
