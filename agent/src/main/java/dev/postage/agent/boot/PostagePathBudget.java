package dev.postage.agent.boot;

/** Limits the number of call paths of all threads together, and so the memory that call trees take. Thread-safe. */
final class PostagePathBudget {
    /** With its snapshots and names, each path ends up taking about 500 bytes of heap. */
    private static final int MAX_PATHS = 1_000_000;

    /** Added at the first delivery, so that the startup of a large program can't use up what deliveries need. */
    private static final int EXTRA_FOR_DELIVERIES = 200_000;

    /** Whether the first delivery after any warm-up has begun. */
    static boolean delivering;

    private static int used;
    private static int limit = MAX_PATHS;

    private PostagePathBudget() {}

    /** Called when counting begins: the paths so far were the agent's own. */
    static void reset() {
        change(-used);
    }

    /** Called when the first delivery begins, with 0, and when a delivery has ended, with its number. */
    static void delivered(long deliveries) {
        if (deliveries == PostageTree.warmUp) {
            limit = MAX_PATHS + EXTRA_FOR_DELIVERIES;
            delivering = true;
        }
    }

    /** Whether it is too early for call paths. */
    static boolean isWarmingUp() {
        return PostageTree.warmUp > 0 && !delivering;
    }

    /** Takes paths from the budget, or returns them if the number is negative. Returns false if too few are left. */
    static boolean change(int paths) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            boolean granted = paths <= 0 || used + paths <= limit;
            used += granted ? paths : 0;
            return granted;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }
}
