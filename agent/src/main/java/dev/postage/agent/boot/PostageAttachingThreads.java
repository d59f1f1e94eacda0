package dev.postage.agent.boot;

/**
 * Holds the counters of threads that have no ID yet. A thread that attaches from native code runs its own constructor
 * before it gets one. Callers must hold {@link PostageLock#TABLES}.
 */
final class PostageAttachingThreads {
    private static PostageThread[] states = new PostageThread[8];

    private PostageAttachingThreads() {}

    /** Returns the thread's active counters, or null if it is not in this table. */
    static PostageThread find(Thread thread) {
        int place = place(thread);
        return place == states.length ? null : states[place];
    }

    /** Stores the counters, replacing any others of the same thread. */
    static void put(PostageThread state) {
        int place = place(state.thread);
        if (place == states.length) {
            place = place(null);
        }
        if (place == states.length) {
            PostageThread[] larger = new PostageThread[place * 2];
            System.arraycopy(states, 0, larger, 0, place);
            states = larger;
            state.primary().agentBytes += PostageLayout.arrayBytes(larger.length, 1);
        }
        states[place] = state;
    }

    static void remove(Thread thread) {
        int place = place(thread);
        if (place < states.length) {
            states[place] = null;
        }
    }

    static void clear() {
        for (int i = 0; i < states.length; i++) {
            states[i] = null;
        }
    }

    /** Copies the counters to the array from index {@code first} on, and returns the next index. */
    static int copy(PostageThread[] into, int first) {
        int number = first;
        for (int i = 0; i < states.length; i++) {
            number = states[i] == null ? number : PostageThreadTable.append(states[i], into, number);
        }
        return number;
    }

    /** Returns the thread's index, or the first free one for null; the array's length if there is none. */
    private static int place(Thread thread) {
        int place = 0;
        while (place < states.length && (states[place] == null ? null : states[place].thread) != thread) {
            place++;
        }
        return place;
    }
}
