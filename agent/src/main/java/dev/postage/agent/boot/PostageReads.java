package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/** Reports the main code's SQL statements, HTTP requests and look-ups, so that their call paths can be recorded. */
public abstract class PostageReads {
    /** In place of a statement's item: an HTTP request. */
    public static final int REQUEST = -1;

    /** A call of a Spring Data repository, or a look-up in a persistence context. */
    public static final int LOOK_UP = -2;

    /** A call that a mock answers. */
    public static final int MOCK = -3;

    /** Null in a JVM without meters. */
    public static PostageReads recorder;

    /** Whether a type has been loaded whose mocks may answer look-ups. */
    public static volatile boolean mayMockLookUps;

    /** Called on entry to a method that looks up entities. */
    @DontInline
    public static void looksUp() {
        happens(LOOK_UP);
    }

    /** @param what the item of a statement, or one of the constants */
    static void happens(int what) {
        PostageMethodMeter meter = recorder == null ? null : PostageThreads.current().methodMeter;
        if (meter != null && meter.hasMainFrames() && (what == MOCK ? mayMockLookUps : !meter.paused)) {
            meter.openLeaf();
            PostageThread muted = PostageThreads.mute();
            try {
                recorder.record(meter, what);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    /** Called muted, on the thread that owns the meter. */
    protected abstract void record(PostageMethodMeter meter, int what);

    /** All that was recorded, as an entry of the fingerprint. */
    public abstract String findings();
}
