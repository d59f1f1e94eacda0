package dev.postage.junit.samples;

import dev.postage.junit.MessageCost;

/** Replaces its latest entry for each message, or keeps them all if a property asks for it. */
class MemoryCosts {
    private static final boolean LEAKS = Boolean.getBoolean("leaks");

    static Entry latest;

    @MessageCost
    void remembers() {
        latest = new Entry(LEAKS ? latest : null);
    }

    record Entry(Entry previous) {}
}
