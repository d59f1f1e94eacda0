package dev.postage.agent.boot;

/** Passes on what a program does that may involve the outside world, before it takes effect. Nothing here is counted. */
public final class PostageContacts {
    /** Must equal {@code contact.Event.READS_DATE}. */
    private static final int READS_DATE = 0;

    /** Must equal {@code contact.Event.DRAWS_RANDOM}. */
    private static final int DRAWS_RANDOM = 1;

    /** The classes that were reported to draw random numbers. A race may report one twice or overwrite it, which is harmless. */
    private static final String[] DRAWING = new String[32];

    private static volatile boolean on;
    private static boolean dateRead;

    private PostageContacts() {}

    /** The program is about to start; its events are passed on only if they are tracked. */
    public static void begin(boolean tracked) {
        on = tracked;
    }

    /** The program has ended. */
    public static void end() {
        on = false;
    }

    /** The program reads the current date. */
    public static void readsDate() {
        if (on && !dateRead) {
            dateRead = true;
            report(null, 0, READS_DATE);
        }
    }

    /**
     * A class uses a random generator that it did not seed. Takes no lock after the class's first call.
     *
     * @param className an interned string
     */
    // constants are interned, and String.equals is instrumented code
    public static void drawsRandom(String className) {
        if (!on || PostageThreadSeeds.freshSeeds) {
            return;
        }
        for (int i = 0; i < DRAWING.length && DRAWING[i] != className; i++) {
            if (DRAWING[i] == null) {
                DRAWING[i] = className;
                report(className, 0, DRAWS_RANDOM);
                return;
            }
        }
    }

    /**
     * Reports an event. May halt the JVM.
     *
     * @param event a {@code contact.Event}, which says what the other parameters mean
     */
    public static void report(Object subject, int number, int event) {
        if (on) {
            PostageThread state = PostageThreads.mute();
            try {
                PostageThreads.hooks.contact(event, subject, number);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }
}
