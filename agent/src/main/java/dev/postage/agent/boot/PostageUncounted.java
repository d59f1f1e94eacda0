package dev.postage.agent.boot;

/**
 * Records when a class or method that could not be instrumented runs. A <i>pass</i> is a call or one iteration of a
 * loop. Threads may lose each other's updates, since it only matters whether the passes continue.
 */
public final class PostageUncounted {
    /** Whether such code is watched; to be set before anything is instrumented. */
    public static boolean on;

    private static volatile PostageUncounted[] all = {};

    private final String name;
    private boolean missed;
    private long passes;
    private long latestPasses;

    /** How many deliveries had ended at the latest pass. */
    private long latest;

    /** The value that {@link #latest} had before. */
    private long previous;

    private PostageUncounted(String name) {
        this.name = name;
    }

    /** The number by which this code reports its passes. The thread must be muted. */
    public static synchronized int number(String name) {
        PostageUncounted[] more = new PostageUncounted[all.length + 1];
        for (int i = 0; i < all.length; i++) {
            if (all[i].name.equals(name)) {
                return i;
            }
            more[i] = all[i];
        }
        more[all.length] = new PostageUncounted(name);
        all = more;
        return more.length - 1;
    }

    /** The code with this number cannot report its passes after all. */
    public static void cannotWatch(int number) {
        all[number].missed = true;
    }

    /** Called for each pass. Those that would not have been counted anyway are ignored. */
    public static void passes(int number) {
        if (PostageThreads.current().primaryCounters != null) {
            return;
        }
        PostageUncounted code = all[number];
        long ended = PostageDeliveries.deliveries;
        if (ended > code.latest) {
            code.previous = code.latest;
            code.latest = ended;
            code.latestPasses = 0;
        }
        code.passes++;
        code.latestPasses++;
    }

    /** In a shared JVM, all earlier passes belong to the next test's startup. */
    static void beginMeasurement() {
        for (PostageUncounted code : all) {
            code.previous = 0;
            code.latest = 0;
        }
    }

    /** The value of the fingerprint's entry {@code UncountedCode.PASSES}; empty if no code is watched. */
    public static String describe() {
        StringBuilder text = new StringBuilder();
        for (PostageUncounted code : all) {
            if (!code.missed) {
                boolean atExit = code.latest == PostageDeliveries.deliveries;
                text.append(text.length() == 0 ? "" : ", ");
                text.append(code.passes).append(' ');
                text.append(atExit ? code.previous : code.latest).append(' ');
                text.append(atExit ? code.latestPasses : 0).append(' ');
                text.append(code.name);
            }
        }
        return text.toString();
    }
}
