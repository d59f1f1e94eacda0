package dev.postage.report.launch.classpath;

import dev.postage.report.runs.MethodKey;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;

/** Reads the methods that a class refers to from its constant pool. */
final class MethodReferences {
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private MethodReferences() {}

    /** Empty if the class file is damaged or newer than ASM. */
    static Set<MethodKey> in(byte[] classFile) {
        try {
            return in(new ClassReader(classFile));
        } catch (RuntimeException e) {
            // ASM does not validate its input, so damage may cause any exception
            return Set.of();
        }
    }

    private static Set<MethodKey> in(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        Set<MethodKey> found = new HashSet<>();
        for (int i = 1; i < reader.getItemCount(); i++) {
            // the offset after the tag; 0 for the second slot of a long or a double
            int item = reader.getItem(i);
            int tag = item == 0 ? 0 : reader.readByte(item - 1);
            if (tag == METHOD || tag == INTERFACE_METHOD) {
                int nameAndType = reader.getItem(reader.readUnsignedShort(item + Short.BYTES));
                found.add(MethodKey.normalised(
                        reader.readClass(item, buffer).replace('/', '.'),
                        reader.readUTF8(nameAndType, buffer),
                        reader.readUTF8(nameAndType + Short.BYTES, buffer)));
            }
        }
        return found;
    }
}
