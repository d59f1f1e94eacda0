package dev.postage.agent.boot;

/**
 * Keeps reachable the local variables of {@code main} and of the message loop, and the receivers of
 * {@code inside} methods. Without a delivery point, retained memory may be measured at exit, when a service that only
 * they refer to would be gone, along with its leak.
 */
public final class PostageMainLocals {
    private static final int MOST = 256;

    /** An {@code Object[]}, or null if nothing is to be kept. The declared type keeps its contents from counting as the agent's. */
    private static Object kept;

    /** Like {@link #kept}, for the objects whose {@code inside} methods were called: the latest of each class. */
    private static Object receivers;

    /** Like {@link #kept}, for the variables that are in scope at the head of the message loop. */
    private static Object ofLoop;

    private static int next;
    private static int nextOfLoop = MOST;

    private PostageMainLocals() {}

    /** Starts keeping variables; to be called before counting begins. */
    public static void begin() {
        kept = new Object[MOST];
        receivers = new Object[MOST];
        ofLoop = new Object[MOST];
    }

    /** Keeps the object, which may be null, in place of an earlier one of its class. */
    static void keepReceiver(Object self) {
        if (self != null && receivers instanceof Object[] values) {
            int i = 0;
            while (i < MOST - 1 && values[i] != null && values[i].getClass() != self.getClass()) {
                i++;
            }
            values[i] = self;
        }
    }

    /**
     * Keeps the value of a variable. A program that calls {@code main} methods again and again keeps only the latest values.
     *
     * @param value may be null
     */
    public static void keepMainLocal(Object value) {
        if (kept instanceof Object[] values) {
            values[next++ & (MOST - 1)] = value;
        }
    }

    /**
     * Says whether the variables that follow are those of the message loop. They replace those of any earlier
     * iteration.
     */
    static void expectLoopLocals(boolean ofMessageLoop) {
        nextOfLoop = MOST;
        if (ofMessageLoop && ofLoop instanceof Object[] values) {
            for (int i = 0; i < MOST && values[i] != null; i++) {
                values[i] = null;
            }
            nextOfLoop = 0;
        }
    }

    /**
     * Keeps the value of a variable, if it is expected.
     *
     * @param value may be null
     */
    public static void keepLoopLocal(Object value) {
        // read once, because threads may race here
        int slot = nextOfLoop;
        if (slot < MOST && value != null && ofLoop instanceof Object[] values) {
            values[slot] = value;
            nextOfLoop = slot + 1;
        }
    }
}
