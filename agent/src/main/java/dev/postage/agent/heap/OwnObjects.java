package dev.postage.agent.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.agent.library.TestHarness;
import java.lang.instrument.Instrumentation;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import jdk.internal.misc.Unsafe;

/**
 * Adds up, by type, the objects that Postage itself holds. Most are strings, arrays and collections, which a histogram
 * cannot distinguish from the program's, and their number depends on the class cache, the snapshots and the threads
 * that have ended.
 *
 * <p>The walk starts at static fields and stops at every object that is neither Postage's nor plain data.
 */
final class OwnObjects {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final int MOST_TYPES = 2048;

    private final Instrumentation vm;
    private final Map<String, Type> types = new HashMap<>();
    private final AddressSet seen = new AddressSet();
    private Object[] pending = new Object[1024];
    private int depth;

    private OwnObjects(Instrumentation vm) {
        this.vm = vm;
    }

    /** What the static fields of these classes and one more object lead to, by class name. Call it just after a full collection. */
    static Map<String, Size> reachableFrom(List<Class<?>> roots, Object held, Instrumentation vm) {
        OwnObjects walk = new OwnObjects(vm);
        walk.push(held);
        // a run that misses the class cache loads more of the agent, which can make these tables grow
        walk.pushLoaderField("classes");
        walk.pushLoaderField("parallelLockMap");
        for (Class<?> root : roots) {
            walk.pushStatics(root);
        }
        while (walk.depth > 0) {
            walk.visit(walk.pending[--walk.depth]);
        }
        // the result is in the histogram, so its table must have the same size in every run
        Map<String, Size> sizes = new HashMap<>(MOST_TYPES);
        for (Map.Entry<String, Type> type : walk.types.entrySet()) {
            sizes.put(type.getKey(), new Size(type.getValue().objects, type.getValue().bytes));
        }
        return sizes;
    }

    private void pushLoaderField(String name) {
        push(UNSAFE.getReference(OwnObjects.class.getClassLoader(), UNSAFE.objectFieldOffset(ClassLoader.class, name)));
    }

    private void pushStatics(Class<?> root) {
        for (Field field : fieldsOf(root)) {
            if (Modifier.isStatic(field.getModifiers()) && isFollowed(field)) {
                push(UNSAFE.getReference(UNSAFE.staticFieldBase(field), UNSAFE.staticFieldOffset(field)));
            }
        }
    }

    private void push(Object object) {
        if (object != null && seen.add(object)) {
            if (depth == pending.length) {
                pending = Arrays.copyOf(pending, 2 * depth);
            }
            pending[depth++] = object;
        }
    }

    private void visit(Object object) {
        Type type = typeOf(object.getClass());
        if (!type.counted) {
            return;
        }
        type.objects++;
        type.bytes += vm.getObjectSize(object);
        for (long offset : type.references) {
            push(UNSAFE.getReference(object, offset));
        }
        if (object instanceof Object[] elements) {
            for (Object element : elements) {
                push(element);
            }
        }
    }

    private Type typeOf(Class<?> of) {
        Type type = types.get(of.getName());
        if (type == null || type.of != of) {
            boolean counted = isOwn(of) || isData(of);
            type = new Type(of, counted, counted ? referenceOffsets(of) : new long[0]);
            // the offsets of a namesake from another loader would be wrong
            types.putIfAbsent(of.getName(), type);
        }
        return type;
    }

    private static boolean isOwn(Class<?> type) {
        return type.getClassLoader() == OwnObjects.class.getClassLoader()
                || type.getName().startsWith("java.lang.Postage")
                || type.getName().startsWith(TestHarness.PACKAGE);
    }

    private static boolean isData(Class<?> type) {
        if (type.getName().startsWith("java.util.")) {
            return Collection.class.isAssignableFrom(type)
                    || Map.class.isAssignableFrom(type)
                    || Map.Entry.class.isAssignableFrom(type)
                    || type == Optional.class;
        }
        return type.isArray()
                || type == String.class
                || type == Integer.class
                || type == Long.class
                || type == WeakReference.class;
    }

    private static long[] referenceOffsets(Class<?> type) {
        long[] offsets = new long[0];
        // what a weak reference refers to is not held
        for (Class<?> in = type; in != null && in != WeakReference.class; in = in.getSuperclass()) {
            for (Field field : fieldsOf(in)) {
                if (!Modifier.isStatic(field.getModifiers()) && isFollowed(field)) {
                    offsets = Arrays.copyOf(offsets, offsets.length + 1);
                    offsets[offsets.length - 1] = UNSAFE.objectFieldOffset(field);
                }
            }
        }
        return offsets;
    }

    /** Leaves no reflection data behind, which would show up in the histogram. */
    private static Field[] fieldsOf(Class<?> type) {
        long cache = UNSAFE.objectFieldOffset(Class.class, "reflectionData");
        boolean cached = UNSAFE.getReferenceVolatile(type, cache) != null;
        Field[] fields = type.getDeclaredFields();
        if (!cached) {
            UNSAFE.putReferenceVolatile(type, cache, null);
        }
        return fields;
    }

    /**
     * Whether the walk follows a field. The agent refers to the program's objects through fields of type
     * {@code Object}.
     */
    private static boolean isFollowed(Field field) {
        return !field.getType().isPrimitive() && !(field.getType() == Object.class && isOwn(field.getDeclaringClass()));
    }

    private static final class Type {
        final Class<?> of;
        final boolean counted;
        final long[] references;
        long objects;
        long bytes;

        Type(Class<?> of, boolean counted, long[] references) {
            this.of = of;
            this.counted = counted;
            this.references = references;
        }
    }
}
