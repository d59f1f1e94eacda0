package dev.postage.agent.metrics;

import java.util.ArrayList;
import java.util.List;
import jdk.internal.misc.Unsafe;

/**
 * Reads the names and supertypes of loaded classes without leaving a trace. {@code Class} caches both on first use, so the program
 * would execute fewer instructions if the agent had asked before it.
 */
final class ClassHierarchy {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long NAME = UNSAFE.objectFieldOffset(Class.class, "name");
    private static final long REFLECTION_DATA = UNSAFE.objectFieldOffset(Class.class, "reflectionData");

    private ClassHierarchy() {}

    /** The binary name; for a hidden class without the address at its end. */
    static String name(Class<?> type) {
        String name = (String) UNSAFE.getReference(type, NAME);
        if (name == null) {
            name = type.getName();
            UNSAFE.putReference(type, NAME, null);
        }
        int slash = name.indexOf('/');
        return slash < 0 ? name : name.substring(0, slash);
    }

    /** The type and all of its supertypes, each once: first the superclasses up to {@code Object}, then the interfaces. */
    static List<Class<?>> of(Class<?> type) {
        List<Class<?>> types = new ArrayList<>();
        for (Class<?> next = type; next != null; next = next.getSuperclass()) {
            types.add(next);
        }
        if (type.isInterface()) {
            types.add(Object.class);
        }
        for (int i = 0; i < types.size(); i++) {
            for (Class<?> implemented : interfaces(types.get(i))) {
                if (!types.contains(implemented)) {
                    types.add(implemented);
                }
            }
        }
        return types;
    }

    private static Class<?>[] interfaces(Class<?> type) {
        Object cached = UNSAFE.getReferenceVolatile(type, REFLECTION_DATA);
        UNSAFE.putReferenceVolatile(type, REFLECTION_DATA, null);
        try {
            return type.getInterfaces();
        } finally {
            UNSAFE.putReferenceVolatile(type, REFLECTION_DATA, cached);
        }
    }

    /** The type as it appears in a method descriptor. */
    static String descriptor(Class<?> type) {
        if (type.isPrimitive()) {
            Class<?>[] primitives = {
                void.class,
                boolean.class,
                byte.class,
                char.class,
                short.class,
                int.class,
                long.class,
                float.class,
                double.class
            };
            int index = 0;
            while (primitives[index] != type) {
                index++;
            }
            return "VZBCSIJFD".substring(index, index + 1);
        }
        String name = name(type).replace('.', '/');
        return type.isArray() ? name : "L" + name + ";";
    }

    /** Whether the class has been initialised, without which it has no instances. */
    static boolean isInitialised(Class<?> type) {
        return !UNSAFE.shouldBeInitialized(type);
    }

    /** Initialises classes of the agent early: doing so while the program runs would use up its identity hash codes. */
    static void initialise(Class<?>... types) {
        for (Class<?> type : types) {
            UNSAFE.ensureClassInitialized(type);
        }
    }
}
