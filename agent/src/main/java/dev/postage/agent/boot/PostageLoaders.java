package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Answers for loaders of classes when the VM asks them for the counters, which woven code names: the program's loader would
 * otherwise run code for a question that is none without the agent, and may count, refuse or miss it.
 */
public final class PostageLoaders {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long VALUE = UNSAFE.objectFieldOffset(String.class, "value");
    /** What woven code names. */
    private static final Class<?>[] COUNTERS = {
        PostageCounters.class,
        PostageAllocations.class,
        PostagePaths.class,
        PostageThreads.class,
        PostageThread.class,
        PostageDeliveries.class,
        PostageInside.class,
        PostageTasks.class,
        PostageMethodCalls.class,
        PostageCoroutines.class,
        PostageClock.class,
        PostageDate.class,
        PostageWaits.class,
        PostageContacts.class,
        PostageThreadSeeds.class,
        PostageAdders.class,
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
     * The class of this name if it is one of the counters, else null. Calls nothing that is woven.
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

    /** The class itself if it is one of the counters, else null. */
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
        // names of one package and like ends differ in the middle, but most of what is asked for differs at the begin
        for (int i = 0; i < known.length; i++) {
            if (asked[i] != known[i]) {
                return false;
            }
        }
        return true;
    }
}
