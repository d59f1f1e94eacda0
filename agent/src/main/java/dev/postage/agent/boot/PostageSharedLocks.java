package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Counts the different long-lived locks that each {@linkplain PostageMessage message} takes, and the instructions that
 * it runs while it holds any of them. Each thread has an instance.
 *
 * <p>Instrumented methods pass their {@code page} of counters, in which {@code method} is the index of their
 * instructions, {@code slot} that of {@code locks.shared}, and the next one that of {@code locks.instructions}.
 * {@code readSlot} is that of {@code locks.read}; a call that asks for a read stamp passes it as {@code slot} too.
 * {@code pending} is the unsigned number of instructions that they have run but not yet added there.
 *
 * <p>Different locks are counted rather than acquisitions, because splitting a critical section in two is an
 * improvement, and because a new lock must not disappear among hundreds of acquisitions of an old one.
 */
public final class PostageSharedLocks {
    /** The {@code readSlot} of a monitor, or of a lock that was not acquired. */
    private static final int NO_SLOT = -1;

    /** Whether any delivery or test has begun. */
    private static boolean begun;

    private final PostageThread state;
    private final PostageCriticalSection section;
    private final Object[] cell = new Object[1];

    /** The thread's message unless it works for a request. It lasts until the next one begins. */
    private final PostageMessage ownMessage = new PostageMessage();

    private PostageSharedLocks(PostageThread state) {
        this.state = state;
        this.section = new PostageCriticalSection(state);
    }

    /** Whether there have been messages, without which no lock can be found to outlive one. */
    public static boolean sawMessages() {
        return begun || PostageRequests.serving;
    }

    /** A delivery or test begins on the current thread, whose primary counters these are. */
    static void messageBegins(PostageThread state) {
        if (!begun) {
            begun = true;
        }
        renew(state, PostageMessage.STEP);
    }

    /** A task begins. It stands in for the message that has handed it over, which is not known on this thread. */
    static void taskBegins() {
        PostageThread state = PostageInside.here();
        boolean inMessage = state.hasDelivered
                || state.currentInvocation != state.requestSlice
                || state.request() != null
                || state.criticalSection != null;
        if (!inMessage && state.primaryCounters == null && sawMessages()) {
            renew(state, PostageMessage.TASK_STEP);
        }
    }

    private static void renew(PostageThread state, int step) {
        state.lastMessageStep = step;
        if (state.sharedLocks != null) {
            state.sharedLocks.ownMessage.reset();
        }
        // a lock around all messages, or one that is never released, must not hide the others
        if (state.criticalSection != null && state.request() == null) {
            state.criticalSection.end();
        }
    }

    /** The thread is about to enter a {@code synchronized} block, or has entered such a method. */
    @DontInline
    public static void entersMonitor(Object monitor, int pending, long[] page, int method, int slot) {
        PostageSharedLocks locks = monitor == null ? null : ofMessage();
        if (locks != null) {
            locks.takes(monitor, pending, page, method, slot, NO_SLOT);
        }
    }

    /** The thread is entering a monitor, in a JVM with buffers. */
    @DontInline
    public static void entersMonitor(Object monitor, int classNumber, int slot) {
        if (monitor != null) {
            takesBuffered(monitor, classNumber, slot, NO_SLOT);
        }
    }

    /** The thread has left a {@code synchronized} block, or is about to leave such a method. */
    @DontInline
    public static void leavesMonitor(int pending) {
        PostageCriticalSection section = PostageThreads.current().criticalSection;
        if (section != null) {
            section.releases(null, pending);
        }
    }

    /**
     * A call has returned that may have acquired a lock of {@code java.util.concurrent}.
     *
     * @param readSlot -1 if it has not
     */
    @DontInline
    public static void locked(int readSlot, Object lock, int pending, long[] page, int method, int slot) {
        try {
            PostageSharedLocks locks = readSlot == NO_SLOT ? null : ofMessage();
            if (locks != null) {
                locks.takes(lock, pending, page, method, slot, readSlot);
            }
        } catch (VirtualMachineError fullHeapOrStack) {
            // the caller has not entered its try block yet, so it would never release the lock
        }
    }

    /** A call has returned that may have acquired a lock, in a JVM with buffers. */
    @DontInline
    public static void locked(int readSlot, Object lock, int classNumber, int slot) {
        try {
            if (readSlot != NO_SLOT) {
                takesBuffered(lock, classNumber, slot, readSlot);
            }
        } catch (VirtualMachineError fullHeapOrStack) {
            // as above
        }
    }

    /** Like {@code locked}, for a call that never waits. It only matters if the thread holds the lock already. */
    @DontInline
    public static void tried(int acquired, Object lock) {
        try {
            PostageCriticalSection section = PostageThreads.current().criticalSection;
            if (acquired != 0 && section != null) {
                section.takes(lock);
            }
        } catch (VirtualMachineError fullHeapOrStack) {
            // as above
        }
    }

    /** The thread is about to release such a lock. */
    @DontInline
    public static void unlocks(Object lock, int pending, long[] page, int method) {
        PostageCriticalSection section = PostageThreads.current().criticalSection;
        if (section != null) {
            // if a helper took the lock, its caller's instructions include those from before
            section.releases(lock, section.watches(page, method) ? pending : 0);
        }
    }

    /** The current thread's instance; null if it is muted or has no message. */
    private static PostageSharedLocks ofMessage() {
        // scratch counters never have a message
        PostageThread state = PostageThreads.current();
        if (state.lastMessageStep == 0 && state.request() == null) {
            return null;
        }
        if (state.sharedLocks == null) {
            PostageThread muted = PostageThreads.mute();
            try {
                state.sharedLocks = new PostageSharedLocks(state);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        return state.sharedLocks;
    }

    private void takes(Object lock, int pending, long[] page, int method, int slot, int readSlot) {
        PostageMessage message = message();
        PostageKnownLock known =
                PostageKnownLocks.take(lock, mode(slot, readSlot), message, PostageMeter.hash(page, slot), cell);
        boolean monitor = readSlot == NO_SLOT;
        if (counts(known, monitor, message)) {
            page[known.read ? readSlot : slot]++;
        }
        if (slot == readSlot) {
            // unlockRead is not reported, so a section must not wait for it
            return;
        }
        boolean shared = isShared(known, message) && known.exclusive;
        if (state.criticalSection != null && section.message != message.number) {
            section.end();
        }
        if (state.criticalSection != null) {
            section.takes(monitor ? null : lock);
        } else if (shared && !PostageCounters.skipsSections) {
            section.message = message.number;
            section.begin(monitor ? null : known, pending, page, method, slot + 1);
        }
    }

    private static void takesBuffered(Object lock, int classNumber, int slot, int readSlot) {
        PostageSharedLocks locks = ofMessage();
        boolean shared = locks != null && locks.takes(lock, classNumber, slot, readSlot);
        if (PostageMethodCosts.on && slot != readSlot) {
            PostageMethodLocks.takes(lock, readSlot == NO_SLOT, shared);
        }
    }

    /** Returns whether the lock is shared. */
    private boolean takes(Object lock, int classNumber, int slot, int readSlot) {
        PostageMessage message = message();
        int site = PostageMeter.hash(classNumber, slot);
        PostageKnownLock known = PostageKnownLocks.take(lock, mode(slot, readSlot), message, site, cell);
        if (counts(known, readSlot == NO_SLOT, message)) {
            PostageCounters.add(1, classNumber, known.read ? readSlot : slot);
        }
        return isShared(known, message);
    }

    private static int mode(int slot, int readSlot) {
        if (readSlot == NO_SLOT) {
            return PostageKnownLock.MONITOR;
        }
        return slot == readSlot ? PostageKnownLock.READ_STAMP : PostageKnownLock.CALL;
    }

    /** Notes that the message takes a lock, and returns whether that is shared and has not been counted for it yet. */
    private boolean counts(PostageKnownLock known, boolean monitor, PostageMessage message) {
        boolean first = isShared(known, message)
                && (known.exclusive || (known.read && !monitor))
                && message.takesFirst(known, state);
        if (first) {
            known.takenBy = message.number;
        }
        return first;
    }

    private static boolean isShared(PostageKnownLock known, PostageMessage message) {
        return known != null && known.addedBy != message.number;
    }

    private PostageMessage message() {
        PostageRequest request = state.request();
        PostageMessage message = request == null ? ownMessage : request.message;
        if (message.number == 0) {
            message.begin(request == null ? state.lastMessageStep : PostageMessage.STEP);
        }
        return message;
    }
}
