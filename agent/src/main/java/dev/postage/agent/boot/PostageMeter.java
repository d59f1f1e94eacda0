package dev.postage.agent.boot;

/**
 * Measures how many instructions a thread runs in a stretch of its work. Threads keep no running total, which would
 * slow down every method. Instead, this notes each method's counter when the stretch first enters that method. Used by
 * one thread only.
 */
final class PostageMeter {

    /** With {@link #slots} and {@link #before}, a hash table of counters: linear probing, at most half full. */
    private long[][] pages;

    private int[] slots;
    private long[] before;

    /** The places of the table that are in use. */
    private int[] used;

    private int size;

    /** @param capacity a power of two */
    PostageMeter(int capacity) {
        pages = new long[capacity][];
        slots = new int[capacity];
        before = new long[capacity];
        used = new int[capacity / 2];
    }

    /** A hash of a counter in the page of a class or in the counters of a call path. */
    static int hash(long[] page, int slot) {
        return hash(PostageTree.on ? (int) page[0] : page.length, slot);
    }

    static int hash(int page, int slot) {
        return ((page * 1021 + slot) * 0x9E3779B9) >>> 8;
    }

    /** Includes all that is added to this counter from now on. */
    void watch(long[] page, int slot) {
        int place = placeOf(page, slot);
        if (pages[place] == null) {
            if (size == used.length) {
                grow();
                place = placeOf(page, slot);
            }
            put(place, page, slot, page[slot]);
        }
    }

    boolean watches(long[] page, int slot) {
        return pages[placeOf(page, slot)] != null;
    }

    /** Forgets all counters, and returns how much they have grown. */
    long stop() {
        long sum = 0;
        while (size > 0) {
            int place = used[--size];
            sum += pages[place][slots[place]] - before[place];
            pages[place] = null;
        }
        return sum;
    }

    private int placeOf(long[] page, int slot) {
        int place = hash(page, slot) & pages.length - 1;
        while (pages[place] != null && (pages[place] != page || slots[place] != slot)) {
            place = place + 1 & pages.length - 1;
        }
        return place;
    }

    private void put(int place, long[] page, int slot, long value) {
        pages[place] = page;
        slots[place] = slot;
        before[place] = value;
        used[size++] = place;
    }

    private void grow() {
        PostageThread muted = PostageThreads.mute();
        try {
            // built on the side, so that a full heap or stack leaves this table intact
            PostageMeter larger = new PostageMeter(4 * pages.length);
            for (int place : used) {
                larger.put(larger.placeOf(pages[place], slots[place]), pages[place], slots[place], before[place]);
            }
            pages = larger.pages;
            slots = larger.slots;
            before = larger.before;
            used = larger.used;
        } finally {
            PostageThreads.unmute(muted);
        }
    }
}
