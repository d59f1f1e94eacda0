package dev.postage.agent.collect.classes;

import dev.postage.agent.boot.PostageLayout;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/**
 * Computes an instance's size from its field offsets. Needed for a class whose initialiser failed, because the JVM
 * cannot create an instance to measure.
 */
final class FieldSizes {
    private static final int REFERENCES = 1;
    private static final int INTS = 10;

    private FieldSizes() {}

    /** Size in bytes. */
    static long of(Class<?> type) {
        // the length of an array is the first thing after its headers
        long end = PostageLayout.arrayBase[INTS] - (long) Integer.BYTES;
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            for (Field field : declaring.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    end = Math.max(end, PostageLayout.fieldOffset(declaring, field.getName()) + bytes(field.getType()));
                }
            }
        }
        return (end + PostageLayout.alignment - 1) & -PostageLayout.alignment;
    }

    private static int bytes(Class<?> field) {
        if (field == long.class || field == double.class) {
            return Long.BYTES;
        }
        if (field == int.class || field == float.class) {
            return Integer.BYTES;
        }
        if (field == short.class || field == char.class) {
            return Short.BYTES;
        }
        return field.isPrimitive() ? 1 : 1 << PostageLayout.arrayShift[REFERENCES];
    }
}
