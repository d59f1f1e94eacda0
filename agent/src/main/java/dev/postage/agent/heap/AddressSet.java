package dev.postage.agent.heap;

/**
 * A set of objects that are told apart by their addresses, because identity hash codes would shift those of the program's objects.
 * An object that the collector moves counts as a new one, so the set is meant for old objects just after a full collection.
 */
final class AddressSet {
    private final Addresses addresses = new Addresses();

    /** A hash table with linear probing, at most half full; 0 marks a free entry. */
    private long[] table = new long[1 << 14];

    private int size;

    /** Adds an object, which must not be null, and returns whether it is new. */
    boolean add(Object object) {
        long address = addresses.of(object);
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
