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
    /** The boot classes that instrumented code outside the bootstrap loader refers to. */
    private static final Class<?>[] COUNTERS = {
        PostageCounters.class,
        PostageAllocations.class,
        PostageNatives.class,
        PostageCopies.class,
        PostageIntrinsics.class,
        PostagePaths.class,
        PostageThreads.class,
        PostageThread.class,
        PostageDeliveries.class,
        PostageInvocations.class,
        PostageInside.class,
        PostageTasks.class,
        PostageRequests.class,
        PostageHandlers.class,
        PostageHandoffs.class,
        PostageTimeouts.class,
        PostageEpollWaits.class,
        PostageMethodCalls.class,
        PostageCoroutines.class,
        PostageClock.class,
        PostageDate.class,
        PostageWaits.class,
        PostageContacts.class,
        PostageThreadSeeds.class,
        PostageAdders.class,
        PostageIo.class,
        PostageExchanges.class,
        PostageSocketTable.class,
        PostageSharedLocks.class,
        PostageSql.class,
        PostageMainLocals.class,
        PostageLoaders.class
    };

    private static final byte[][] NAMES = names();

    private PostageLoaders() {}

    private static byte[][] names() {
        byte[][] names = new byte[COUNTERS.length][];
        for (int i = 0; i < names.length; i++) {
            names[i] = characters(COUNTERS[i].getName());
        }
        return names;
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
        for (int i = 0; i < NAMES.length; i++) {
            if (same(asked, NAMES[i])) {
                return COUNTERS[i];
            }
        }
        return null;
    }

    /** Returns the class if it is one of the boot classes, or else null. */
    public static Class<?> counters(Class<?> asked) {
        for (int i = 0; i < COUNTERS.length; i++) {
            if (COUNTERS[i] == asked) {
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
