package dev.postage.agent.boot;

/**
 * Charges the methods on a {@link PostageMethodMeter}'s stack for the exclusive locks that each call takes. A
 * lock is shared if it is older than the call. Only the meter's thread uses an instance.
 *
 * <p>Locks go by their addresses, so that none is kept alive. One that a garbage collection moves looks new once.
 */
final class PostageMethodLocks {
    private static final int PLACES = 1 << 8;

    /** The places in which one lock may be. With only one, some of 40 locks would evict each other and look new. */
    private static final int WAYS = 4;

    private final Object[] cell = new Object[1];
    private final long[] addresses = new long[PLACES];

    /** For each address, the meter's running total of instructions when it was last locked. */
    private final long[] takenAt = new long[PLACES];

    /** The latest classes of either kind that had a method named {@code lock}. */
    private Class<?> exclusive;

    private Class<?> notExclusive;

    /**
     * The current thread takes a lock. That of a logger is left out, since production may not write the line.
     *
     * @param longLived whether it is known to outlive a test
     */
    static void takes(Object lock, boolean monitor, boolean longLived) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter == null || meter.paused || !meter.hasMainFrames() || meter.topHas(PostageMethodMeter.IN_LOGGER)) {
            return;
        }
        meter.openLeaf();
        PostageMethodLocks locks = meter.locks == null ? addTo(meter) : meter.locks;
        if (monitor || locks.isExclusive(lock.getClass())) {
            locks.charge(meter, PostageAddresses.of(lock, locks.cell), longLived || lock instanceof Class);
        }
    }

    private static PostageMethodLocks addTo(PostageMethodMeter meter) {
        PostageThread muted = PostageThreads.mute();
        try {
            meter.locks = new PostageMethodLocks();
            return meter.locks;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private boolean isExclusive(Class<?> type) {
        if (type != exclusive && type != notExclusive) {
            PostageThread muted = PostageThreads.mute();
            try {
                if (PostageKnownLock.isExclusive(type)) {
                    exclusive = type;
                } else {
                    notExclusive = type;
                }
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        return type == exclusive;
    }

    void charge(PostageMethodMeter meter, long address, boolean longLived) {
        int place = placeOf(address);
        boolean seen = addresses[place] == address;
        meter.chargeLock(seen ? takenAt[place] : -1, seen || longLived);
        addresses[place] = address;
        takenAt[place] = meter.instructions;
    }

    /** The place that has this lock, or else the one of its places that has been unused for longest. */
    private int placeOf(long address) {
        int first = PostageAddresses.hash(address, 0) & PLACES - WAYS;
        int oldest = first;
        for (int place = first; place < first + WAYS; place++) {
            if (addresses[place] == address) {
                return place;
            }
            if (takenAt[place] < takenAt[oldest]) {
                oldest = place;
            }
        }
        return oldest;
    }
}
