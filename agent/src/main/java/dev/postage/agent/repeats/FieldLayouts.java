package dev.postage.agent.repeats;

import dev.postage.agent.boot.PostageTypes;
import dev.postage.agent.library.CallEffects;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Knows where objects keep their fields. It reads class files, because reflection would load the types of the fields,
 * and it leaves the caches of each {@code Class} as they were. Thread-safe; callers must be muted.
 */
public final class FieldLayouts {
    /** A field is encoded as its offset, followed by this many bits that hold the first character of its descriptor. */
    static final int TYPE_BITS = 8;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long NAME = UNSAFE.objectFieldOffset(Class.class, "name");
    private static final long LOADER = UNSAFE.objectFieldOffset(Class.class, "classLoader");
    private static final long REFLECTION = UNSAFE.objectFieldOffset(Class.class, "reflectionData");

    /** The names of the fields in the {@link #CACHING_PACKAGES} that only cache what other fields determine. */
    private static final String CACHES = " hash hashCode keySet entrySet values navigableKeySet stringCache precision"
            + " stringValue offsets string status filePath bitLengthPlusOne hashCodeValue ";

    private static final String CACHING_PACKAGES = " java.util java.math java.io java.net sun.nio.fs sun.util.locale ";
    private static final String UNKNOWN = "?";

    /** The declared fields by class name, with one entry for each class loader. */
    private static final Map<String, List<Declared>> DECLARED = new HashMap<>();

    private static final Layout[] RECENT = new Layout[1 << 12];

    /** @param fields null if they are unknown */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and read for every object of a digest
    record Layout(WeakReference<Class<?>> type, long name, long[] fields) {}

    /** @param fields each as a character for the type, the name and a semicolon; or {@link #UNKNOWN} */
    record Declared(WeakReference<ClassLoader> loader, String fields) {}

    private FieldLayouts() {}

    /** Notes the fields of a class outside the JDK, given its binary name and the loader that defines it. */
    public static void add(String name, ClassLoader loader, byte[] classFile) {
        Fields fields = new Fields();
        new ClassReader(classFile).accept(fields, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        String text = fields.known ? fields.text.toString() : UNKNOWN;
        synchronized (DECLARED) {
            List<Declared> namesakes = new ArrayList<>(1);
            for (Declared each : DECLARED.getOrDefault(name, List.of())) {
                if (each.loader.refersTo(loader)) {
                    // either definition may have failed, and reading a number as a reference would crash the JVM
                    text = each.fields.equals(text) ? text : UNKNOWN;
                } else if (!each.loader.refersTo(null)) {
                    namesakes.add(each);
                }
            }
            namesakes.add(new Declared(new WeakReference<>(loader), text));
            DECLARED.put(name, namesakes);
        }
    }

    static final class Fields extends ClassVisitor {
        private final StringBuilder text = new StringBuilder();
        private final Set<String> names = new HashSet<>();

        /** False if two fields have one name, or if native code may keep part of the state. */
        private boolean known = true;

        Fields() {
            super(Opcodes.ASM9);
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            known &= names.add(name);
            if ((access & Opcodes.ACC_STATIC) == 0) {
                text.append(descriptor.charAt(0)).append(name).append(';');
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            known &= (access & Opcodes.ACC_NATIVE) == 0;
            return null;
        }
    }

    static Layout of(Object object) {
        int place = PostageTypes.hash(object) & RECENT.length - 1;
        Layout known = RECENT[place];
        if (known == null || !known.type.refersTo(object.getClass())) {
            String name = nameOf(object.getClass());
            boolean skipped = object instanceof ClassLoader
                    || object instanceof Thread
                    || object instanceof Module
                    || object instanceof Reference
                    || name.startsWith("jdk.internal.foreign.");
            // what the user's code does with a library's logger is reported as an effect
            long[] fields = skipped ? null : CallEffects.isLogger(name) ? new long[0] : fieldsOf(object.getClass());
            known = new Layout(new WeakReference<>(object.getClass()), name.hashCode(), fields);
            RECENT[place] = known;
        }
        return known;
    }

    /** Returns a copy of a class's name, so that the program still pays for computing the name and its hash code. */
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
            if (declared.equals(UNKNOWN)) {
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
        ClassLoader loader = (ClassLoader) UNSAFE.getReference(type, LOADER);
        if (System.getSecurityManager() != null || (loader != null && !type.isHidden())) {
            synchronized (DECLARED) {
                for (Declared each : DECLARED.getOrDefault(nameOf(type), List.of())) {
                    if (loader != null && each.loader.refersTo(loader)) {
                        return each.fields;
                    }
                }
                return UNKNOWN;
            }
        }
        String name = nameOf(type);
        boolean caches = name.startsWith("java.util.concurrent.Concurrent")
                || CACHING_PACKAGES.contains(" " + name.substring(0, Math.max(0, name.lastIndexOf('.'))) + " ");
        Object cached = UNSAFE.getAndSetReference(type, REFLECTION, null);
        StringBuilder text = new StringBuilder();
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !(caches && CACHES.contains(" " + field.getName() + " "))) {
                text.append(field.getType().isPrimitive() ? field.getType().descriptorString() : "L");
                text.append(field.getName()).append(';');
            }
        }
        UNSAFE.putReference(type, REFLECTION, cached);
        return text.toString();
    }
}
