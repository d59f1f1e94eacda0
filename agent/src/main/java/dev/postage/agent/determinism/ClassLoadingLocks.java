package dev.postage.agent.determinism;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import jdk.internal.misc.Unsafe;

/**
 * Makes the cost of loading classes independent of their order. HotSpot verifies the methods of a class in the order of
 * their names' addresses, and loads the classes that they need as it goes, so that order differs between JVMs. A class
 * loader keeps a lock for each name in a hash table, and what it costs to resize that table depends on the order of its
 * entries.
 */
public final class ClassLoadingLocks {
    /** With fewer classes than this, the table is never resized. It takes 256 KB. */
    private static final int CLASSES = 40_000;

    private ClassLoadingLocks() {}

    /**
     * Gives the built-in class loaders new tables. To be called before the program starts, while no thread is loading a
     * class.
     */
    public static void enlarge() {
        Unsafe unsafe = Unsafe.getUnsafe();
        long field = unsafe.objectFieldOffset(ClassLoader.class, "parallelLockMap");
        for (ClassLoader loader = ClassLoader.getSystemClassLoader(); loader != null; loader = loader.getParent()) {
            if (unsafe.getReference(loader, field) != null) {
                Map<String, Object> locks = new ConcurrentHashMap<>(CLASSES);
                // the first entry allocates the table, which is not the program's work
                locks.put("", new Object());
                unsafe.putReference(loader, field, locks);
            }
        }
    }
}
