package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Answers on behalf of class loaders when the JVM resolves a boot class for instrumented code. Otherwise the program's
 * loader would run for a lookup that only exists because of the agent. That would be counted, and the loader might
 * refuse it.
 */
public final class PostageLoaders {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long VALUE = UNSAFE.objectFieldOffset(String.class, "value");

    /** All boot classes, and the characters of their names. Both are set before any class is instrumented. */
    private static Class<?>[] classes = {};

    private static byte[][] names = {};

    private PostageLoaders() {}

    /** Sets the classes to answer for. Called once, by the thread that starts the agent. */
    public static void register(Class<?>[] bootClasses) {
        classes = bootClasses;
        names = new byte[classes.length][];
        for (int i = 0; i < names.length; i++) {
            names[i] = characters(classes[i].getName());
        }
    }

    private static byte[] characters(String text) {
        return (byte[]) UNSAFE.getReference(text, VALUE);
    }

    /**
     * Returns the boot class with this name, or null. Calls no instrumented code.
     *
     * @param name may be null
     */
    public static Class<?> counters(String name) {
        if (name == null) {
            return null;
        }
        byte[] asked = characters(name);
        for (int i = 0; i < names.length; i++) {
            if (same(asked, names[i])) {
                return classes[i];
            }
        }
        return null;
    }

    /** Returns the class if it is one of the boot classes, or else null. */
    public static Class<?> counters(Class<?> asked) {
        for (int i = 0; i < classes.length; i++) {
            if (classes[i] == asked) {
                return asked;
            }
        }
        return null;
    }

    private static boolean same(byte[] asked, byte[] known) {
        if (asked.length != known.length) {
            return false;
        }
        // most names differ in their first characters already
        for (int i = 0; i < known.length; i++) {
            if (asked[i] != known[i]) {
                return false;
            }
        }
        return true;
    }
}
