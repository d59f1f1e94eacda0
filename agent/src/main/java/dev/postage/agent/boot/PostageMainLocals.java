package dev.postage.agent.boot;

/**
 * Keeps the local variables of {@code main} reachable after it ends. Without a delivery point, retained memory is measured at
 * exit, when a service that only {@code main} refers to would be gone, along with its leak.
 */
public final class PostageMainLocals {
    private static final int MOST = 256;

    /** An {@code Object[]}, or null if nothing is to be kept. The declared type keeps its contents from counting as the agent's. */
    private static Object kept;

    private static int next;

    private PostageMainLocals() {}

    /** Starts keeping variables; to be called before counting begins. */
    public static void begin() {
        kept = new Object[MOST];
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
}
