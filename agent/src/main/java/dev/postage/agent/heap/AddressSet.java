package dev.postage.agent.heap;

import dev.postage.agent.boot.PostageLayout;
import jdk.internal.misc.Unsafe;

/**
 * A set of objects that are told apart by their addresses, because identity hash codes would shift those of the program's objects.
 * An object that the collector moves counts as a new one, so the set is meant for old objects just after a full collection.
 */
final class AddressSet {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final int REFERENCES = 1;

    private final Object[] holder = new Object[1];

    /** A hash table with linear probing, at most half full; 0 marks a free entry. */
    private long[] table = new long[1 << 14];

    private int size;

    /** Adds an object, which must not be null, and returns whether it is new. */
    boolean add(Object object) {
        long address = addressOf(object);
        int index = indexOf(table, address);
        if (table[index] != 0) {
            return false;
        }
        table[index] = address;
        if (++size > table.length / 2) {
            grow();
        }
        return true;
    }

    private long addressOf(Object object) {
        holder[0] = object;
        int base = PostageLayout.arrayBase[REFERENCES];
        boolean compressed = PostageLayout.arrayShift[REFERENCES] == 2;
        // volatile, so that the compiler does not move the load before the store
        return compressed ? UNSAFE.getIntVolatile(holder, base) : UNSAFE.getLongVolatile(holder, base);
    }

    private void grow() {
        long[] larger = new long[2 * table.length];
        for (long address : table) {
            if (address != 0) {
                larger[indexOf(larger, address)] = address;
            }
        }
        table = larger;
    }

    private static int indexOf(long[] entries, long address) {
        int index = (int) ((address * 0x9E3779B97F4A7C15L) >>> 32) & (entries.length - 1);
        while (entries[index] != 0 && entries[index] != address) {
            index = (index + 1) & (entries.length - 1);
        }
        return index;
    }
}
