package dev.postage.agent.heap;

import java.lang.invoke.MethodType;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import jdk.internal.misc.Unsafe;

/**
 * Finds the method types that the JDK has interned. It holds them weakly, and most are unused after startup. If a collection cleared
 * them, the program's next lambda or string concatenation would pay tens of thousands of instructions for tidying the table.
 */
final class MethodTypes {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private MethodTypes() {}

    /**
     * The interned types that can be held without keeping a class from being unloaded.
     *
     * @throws ReflectiveOperationException if this JDK keeps them differently
     */
    static List<MethodType> interned() throws ReflectiveOperationException {
        long offset = UNSAFE.staticFieldOffset(MethodType.class.getDeclaredField("internTable"));
        Object table = UNSAFE.getReference(MethodType.class, offset);
        while (!(table instanceof ConcurrentMap)) {
            table = UNSAFE.getReference(table, UNSAFE.objectFieldOffset(table.getClass(), "map"));
        }
        List<MethodType> types = new ArrayList<>();
        for (Object key : ((ConcurrentMap<?, ?>) table).keySet()) {
            if (key instanceof Reference<?> entry && entry.get() instanceof MethodType type && isPermanent(type)) {
                types.add(type);
            }
        }
        return types;
    }

    private static boolean isPermanent(MethodType type) {
        boolean permanent = isPermanent(type.returnType());
        for (int i = 0; i < type.parameterCount(); i++) {
            permanent &= isPermanent(type.parameterType(i));
        }
        return permanent;
    }

    private static boolean isPermanent(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null
                || loader == ClassLoader.getSystemClassLoader()
                || loader == ClassLoader.getPlatformClassLoader()
                || loader == MethodTypes.class.getClassLoader();
    }
}
