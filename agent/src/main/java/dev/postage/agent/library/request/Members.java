package dev.postage.agent.library.request;

import dev.postage.agent.library.ClassPattern;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import jdk.internal.misc.Unsafe;

/**
 * Reads the objects of frameworks, whose classes the agent cannot link against. A null receiver gives null, and a missing member an
 * {@link IllegalStateException}. Prefer fields: a getter may do lazy work, for which the program would then not pay. Thread-safe.
 */
final class Members {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private static final ClassValue<Members> OF_CLASS = new ClassValue<>() {
        @Override
        protected Members computeValue(Class<?> type) {
            return new Members();
        }
    };

    private final Map<String, Optional<Slot>> fields = new ConcurrentHashMap<>();
    private final Map<String, Method> methods = new ConcurrentHashMap<>();
    private final Map<ClassPattern, Boolean> supertypes = new ConcurrentHashMap<>();

    private record Slot(Class<?> type, long offset) {}

    private Members() {}

    /** Whether the object's class, or any of its supertypes, matches. The answer is kept, so the pattern must be a constant. */
    static boolean isInstance(Object receiver, ClassPattern type) {
        if (receiver == null) {
            return false;
        }
        Map<ClassPattern, Boolean> known = OF_CLASS.get(receiver.getClass()).supertypes;
        Boolean answer = known.get(type);
        if (answer == null) {
            answer = isSubtype(receiver.getClass(), type);
            known.put(type, answer);
        }
        return answer;
    }

    private static boolean isSubtype(Class<?> candidate, ClassPattern type) {
        for (Class<?> implemented : candidate.getInterfaces()) {
            if (isSubtype(implemented, type)) {
                return true;
            }
        }
        return type.matches(candidate.getName().replace('.', '/'))
                || (candidate.getSuperclass() != null && isSubtype(candidate.getSuperclass(), type));
    }

    /** Whether the object has an instance field of this name. */
    static boolean hasField(Object receiver, String name) {
        return receiver != null && slot(receiver.getClass(), name).isPresent();
    }

    /** Follows a chain of instance fields. Of the primitive types, only {@code int} and {@code boolean} can be read. */
    static Object field(Object receiver, String... names) {
        Object value = receiver;
        for (int i = 0; i < names.length && value != null; i++) {
            value = read(value, names[i]);
        }
        return value;
    }

    private static Object read(Object receiver, String name) {
        Slot slot = slot(receiver.getClass(), name).orElse(null);
        if (slot != null && !slot.type.isPrimitive()) {
            return UNSAFE.getReference(receiver, slot.offset);
        } else if (slot != null && slot.type == int.class) {
            return UNSAFE.getInt(receiver, slot.offset);
        } else if (slot != null && slot.type == boolean.class) {
            return UNSAFE.getBoolean(receiver, slot.offset);
        }
        throw new IllegalStateException(receiver.getClass().getName() + " has no field " + name);
    }

    private static Optional<Slot> slot(Class<?> type, String name) {
        Map<String, Optional<Slot>> known = OF_CLASS.get(type).fields;
        if (!known.containsKey(name)) {
            known.put(name, findField(type, name));
        }
        return known.get(name);
    }

    private static Optional<Slot> findField(Class<?> type, String name) {
        for (Class<?> in = type; in != null; in = in.getSuperclass()) {
            for (Field field : in.getDeclaredFields()) {
                if (field.getName().equals(name) && !Modifier.isStatic(field.getModifiers())) {
                    return Optional.of(new Slot(field.getType(), UNSAFE.objectFieldOffset(field)));
                }
            }
        }
        return Optional.empty();
    }

    /** Calls a public method whose parameters are all strings. Only one overload of each name can be used. */
    static Object call(Object receiver, String name, String... arguments) {
        try {
            return receiver == null
                    ? null
                    : method(receiver.getClass(), name, arguments.length).invoke(receiver, (Object[]) arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(receiver.getClass().getName() + "." + name + " could not be called", e);
        }
    }

    private static Method method(Class<?> type, String name, int strings) throws NoSuchMethodException {
        Map<String, Method> known = OF_CLASS.get(type).methods;
        Method method = known.get(name);
        if (method == null) {
            Class<?>[] parameters = new Class<?>[strings];
            Arrays.fill(parameters, String.class);
            method = type.getMethod(name, parameters);
            method.trySetAccessible();
            known.put(name, method);
        }
        return method;
    }
}
