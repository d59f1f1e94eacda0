package dev.postage.agent.boot;

import java.lang.ref.WeakReference;
import jdk.internal.misc.Unsafe;

/**
 * Counts objects by type if the type is only known at run time. Each such type gets a class number, and a page with two
 * slots for objects and bytes. Types are looked up by the class pointer in the object's header, because an identity
 * hash code would shift those of the program's objects.
 */
public final class PostageTypes {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final int MIX = 0x9E3779B9;

    /** Whether {@code Reference.get} is instrumented, as it is in JDK updates where a native method does its work. */
    public static boolean referenceGetIsCounted;

    /** An open hash table, its length a power of two, at most half full. Entries are only ever added to it. */
    private static PostageType[] table = new PostageType[512];

    private static int used;

    private PostageTypes() {}

    /** Counts the object for its type, and returns its size in bytes. */
    static long count(Object made) {
        PostageType type = of(made);
        long bytes = type.bytesOf(made);
        PostageAllocations.count(bytes, type.number, 0);
        return bytes;
    }

    /** The class of the object. */
    static PostageType of(Object made) {
        Class<?> type = made.getClass();
        int hash = hash(made);
        PostageType known = find(type, hash);
        return known == null ? add(type, hash, made) : known;
    }

    /**
     * Hashes the class pointer, which is at offset 8, or in the top 22 bits of a compact header.
     */
    public static int hash(Object made) {
        int place = UNSAFE.getInt(made, PostageLayout.classOffset) >>> (PostageLayout.classOffset == 4 ? 10 : 0);
        int hash = place * MIX;
        return hash ^ hash >>> 15;
    }

    private static PostageType find(Class<?> type, int hash) {
        PostageType[] all = table;
        for (int i = hash & all.length - 1; all[i] != null; i = i + 1 & all.length - 1) {
            // the address of an unloaded class may have been reused
            if (all[i].hash == hash && is(all[i], type)) {
                return all[i];
            }
        }
        return null;
    }

    /**
     * Whether an entry is for this class. In some updates of the JDK the method that reads a reference is counted like
     * any other.
     */
    private static boolean is(PostageType known, Class<?> type) {
        if (!PostageTypes.referenceGetIsCounted) {
            return known.type.get() == type;
        }
        PostageThreads.silence();
        try {
            return known.type.get() == type;
        } finally {
            PostageThreads.endSilence();
        }
    }

    private static PostageType add(Class<?> type, int hash, Object made) {
        PostageThread state = PostageThreads.mute();
        try {
            long bytes = type.isArray() ? 0 : PostageThreads.hooks.size(made);
            PostageType added =
                    new PostageType(new WeakReference<>(type), hash, PostageThreads.hooks.typeNumber(type), bytes);
            keep(added);
            return added;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    private static void keep(PostageType added) {
        PostageType[] before = table;
        PostageType[] roomy = 2 * used < before.length ? before : living(before);
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            if (roomy != before) {
                // what another thread has added meanwhile is found missing and added again
                table = roomy;
                used = number(roomy);
            }
            put(table, added);
            used++;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /**
     * Returns a larger table without unloaded classes. Runs without the lock, because {@code Reference.get} may be
     * instrumented.
     */
    private static PostageType[] living(PostageType[] all) {
        PostageType[] larger = new PostageType[all.length * 2];
        for (int i = 0; i < all.length; i++) {
            if (all[i] != null && all[i].type.get() != null) {
                put(larger, all[i]);
            }
        }
        return larger;
    }

    private static int number(PostageType[] all) {
        int number = 0;
        for (int i = 0; i < all.length; i++) {
            number += all[i] == null ? 0 : 1;
        }
        return number;
    }

    private static void put(PostageType[] into, PostageType added) {
        int place = added.hash & into.length - 1;
        while (into[place] != null) {
            place = place + 1 & into.length - 1;
        }
        into[place] = added;
    }
}
