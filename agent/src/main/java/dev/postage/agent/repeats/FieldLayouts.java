package dev.postage.agent.repeats;

import dev.postage.agent.boot.PostageTypes;
import dev.postage.agent.library.CallEffects;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Knows where objects keep their fields. It reads class files, because reflection would load the types of the fields,
 * and it leaves the caches of each {@code Class} as they were. Thread-safe; callers must be muted.
 */
public final class FieldLayouts {
    /** Each field is its offset, followed by this many bits with the first character of its descriptor. */
    static final int TYPE_BITS = 8;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long NAME = UNSAFE.objectFieldOffset(Class.class, "name");
    private static final long REFLECTION = UNSAFE.objectFieldOffset(Class.class, "reflectionData");

    /** Fields of the JDK that only cache what the others say. */
    private static final String CACHES = " hash hashCode keySet entrySet values navigableKeySet stringCache precision"
            + " stringValue offsets string status filePath bitLengthPlusOne hashCodeValue ";

    private static final String AMBIGUOUS = "?";

    /** By class name, its fields, each as a character for the type, the name and a semicolon. */
    private static final Map<String, String> DECLARED = new HashMap<>();

    private static final Layout[] RECENT = new Layout[1 << 12];

    /** @param fields null if they are unknown */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and read for every object of a digest
    record Layout(WeakReference<Class<?>> type, long name, long[] fields) {}

    private FieldLayouts() {}

    /** Notes the fields of a class outside the JDK, given its binary name. */
    public static void add(String name, byte[] classFile) {
        Fields fields = new Fields();
        new ClassReader(classFile).accept(fields, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        String text = fields.text.toString();
        synchronized (DECLARED) {
            // reading a number as a reference would crash the JVM
            DECLARED.put(
                    name, fields.unique && DECLARED.getOrDefault(name, text).equals(text) ? text : AMBIGUOUS);
        }
    }

    static final class Fields extends ClassVisitor {
        private final StringBuilder text = new StringBuilder();
        private final Set<String> names = new HashSet<>();
        private boolean unique = true;

        Fields() {
            super(Opcodes.ASM9);
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            unique &= names.add(name);
            if ((access & Opcodes.ACC_STATIC) == 0) {
                text.append(descriptor.charAt(0)).append(name).append(';');
            }
            return null;
        }
    }

    static Layout of(Object object) {
        int place = PostageTypes.hash(object) & RECENT.length - 1;
        Layout known = RECENT[place];
        if (known == null || !known.type.refersTo(object.getClass())) {
            String name = nameOf(object.getClass());
            boolean isEnvironment = object instanceof Class
                    || object instanceof ClassLoader
                    || object instanceof Thread
                    || object instanceof Module
                    || CallEffects.isLogger(name);
            known = new Layout(
                    new WeakReference<>(object.getClass()),
                    name.hashCode(),
                    isEnvironment ? new long[0] : object instanceof Reference ? null : fieldsOf(object.getClass()));
            RECENT[place] = known;
        }
        return known;
    }

    /** A copy, because the program would no longer pay for the name or its hash code. */
    static String nameOf(Class<?> type) {
        Object cached = UNSAFE.getReference(type, NAME);
        String name = String.valueOf(type.getName().toCharArray());
        UNSAFE.putReference(type, NAME, cached);
        return name;
    }

    private static long[] fieldsOf(Class<?> type) {
        long[] fields = {};
        for (Class<?> each = type; each != Object.class; each = each.getSuperclass()) {
            String declared = declaredBy(each);
            if (declared.equals(AMBIGUOUS)) {
                return null;
            }
            for (int at = 0; at < declared.length(); at = declared.indexOf(';', at) + 1) {
                long offset = UNSAFE.objectFieldOffset(each, declared.substring(at + 1, declared.indexOf(';', at)));
                fields = Arrays.copyOf(fields, fields.length + 1);
                fields[fields.length - 1] = offset << TYPE_BITS | declared.charAt(at);
            }
        }
        return fields;
    }

    @SuppressWarnings("removal") // a security manager must not see the reflection
    private static String declaredBy(Class<?> type) {
        if (System.getSecurityManager() != null || (type.getClassLoader() != null && !type.isHidden())) {
            synchronized (DECLARED) {
                return DECLARED.getOrDefault(nameOf(type), AMBIGUOUS);
            }
        }
        Object cached = UNSAFE.getAndSetReference(type, REFLECTION, null);
        StringBuilder text = new StringBuilder();
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !CACHES.contains(" " + field.getName() + " ")) {
                text.append(field.getType().isPrimitive() ? field.getType().descriptorString() : "L");
                text.append(field.getName()).append(';');
            }
        }
        UNSAFE.putReference(type, REFLECTION, cached);
        return text.toString();
    }
}
