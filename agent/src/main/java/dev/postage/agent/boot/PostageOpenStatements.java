package dev.postage.agent.boot;

import java.lang.ref.Reference;
import jdk.internal.misc.Unsafe;

/**
 * Maps the JDBC statement objects that are open to what is known about them, without keeping them alive. Thread-safe.
 *
 * <p>A hash table would use up identity hash codes, and a field would change the objects' size. So this is a list, with the most
 * recently used entry first. It consists only of the agent's own types, which do not count as retained memory.
 *
 * <p>It uses a monitor rather than a {@link PostageLock}. Only ordinary threads get here, and all workers of a service would spin
 * whenever one of them is preempted in a search.
 */
final class PostageOpenStatements {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /** Read directly, because some JDK updates have an instrumented {@code Reference.get}. */
    private static final long REFERENT = UNSAFE.objectFieldOffset(Reference.class, "referent");

    /** How many entries survive a sweep. A statement that is dropped still counts, but its text is unknown. */
    private static final int MOST_KEPT = 16_384;

    /** How many entries are searched for an object that has just been created, and usually is not there at all. */
    private static final int RECENT = 16;

    private static final int FIRST_SWEEP = 256;

    /** The list's sentinel, whose {@code older} is the first entry. */
    private static final PostageOpenStatement HEAD = new PostageOpenStatement(null, null);

    /** Saves searching a long list for an object that is not in it, such as a statement that is closed twice. */
    private static final PostageAddresses FILTER = new PostageAddresses();

    private static long filledIn;
    private static int size;
    private static int nextSweep = FIRST_SWEEP;

    private PostageOpenStatements() {}

    /** Registers an object. A statement cache may hand out the same one again and again. */
    static void add(Object object, PostageStatement statement) {
        PostageOpenStatement known = use(object, RECENT, true);
        if (known != null) {
            known.statement = statement;
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            insert(new PostageOpenStatement(object, statement));
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Whether the object is among those that were registered or used last. */
    static boolean isRecent(Object object) {
        return use(object, RECENT, true) != null;
    }

    /** What is known about the object, or null. */
    static PostageStatement find(Object object) {
        PostageOpenStatement entry = use(object, Integer.MAX_VALUE, true);
        return entry == null ? null : entry.statement;
    }

    /** Forgets the object at once. A reference that the collector clears would make work for the JDK's reference handler. */
    static void remove(Object object) {
        var unused = use(object, Integer.MAX_VALUE, false);
    }

    /** Returns the object's entry if it is among the first {@code limit}, and moves it to the front or drops it. */
    private static synchronized PostageOpenStatement use(Object object, int limit, boolean keep) {
        PostageOpenStatement newer = HEAD;
        for (int i = 0; i < limit && newer.older != null && (i != RECENT || mayContain(object)); i++) {
            PostageOpenStatement entry = newer.older;
            if (UNSAFE.getReference(entry, REFERENT) == object) {
                newer.older = entry.older;
                size--;
                if (keep) {
                    link(entry);
                }
                return entry;
            }
            newer = entry;
        }
        return null;
    }

    private static synchronized void insert(PostageOpenStatement entry) {
        link(entry);
        if (size >= nextSweep) {
            sweep();
        }
    }

    private static boolean mayContain(Object object) {
        long epoch = PostageAddresses.epoch();
        if (filledIn != epoch && PostageAddresses.isUsable(epoch)) {
            for (PostageOpenStatement entry = HEAD.older; entry != null; entry = entry.older) {
                FILTER.add(UNSAFE.getReference(entry, REFERENT));
            }
            filledIn = epoch;
        }
        return !FILTER.surelyLacks(PostageAddresses.of(object, FILTER.cell), filledIn);
    }

    private static void link(PostageOpenStatement entry) {
        // the filter cannot forget, so it only gets the entry that stops being recent
        PostageOpenStatement last = HEAD;
        for (int i = 0; i < RECENT && size >= RECENT && last.older != null; i++) {
            last = last.older;
        }
        FILTER.add(UNSAFE.getReference(last, REFERENT));
        entry.older = HEAD.older;
        HEAD.older = entry;
        size++;
    }

    /** Drops the statements that were collected without being closed, and the least recently used if there are too many. */
    private static void sweep() {
        PostageOpenStatement last = HEAD;
        size = 0;
        for (PostageOpenStatement entry = HEAD.older; entry != null && size < MOST_KEPT; entry = entry.older) {
            if (UNSAFE.getReference(entry, REFERENT) != null) {
                last.older = entry;
                last = entry;
                size++;
            }
        }
        last.older = null;
        nextSweep = 2 * size + FIRST_SWEEP;
    }
}
