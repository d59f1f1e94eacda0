package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Separates the work that production never does: test code, mocks and the test runner. The innermost frame of the
 * thread's {@link PostageMethodMeter} says whose work it is, and the thread swaps its counters when that changes.
 * Methods are identified as in {@link PostageMethodCosts}, which also ends the frames of test code.
 *
 * <p>The counts file also has each row's whole cost, for fixed limits and for baselines that include the scaffolding.
 */
public final class PostageScaffolding {
    static final int FRAME = PostageMethodMeter.NOT_MAIN | PostageMethodMeter.SCAFFOLDING;

    private static final long UNSIGNED = 0xFFFFFFFFL;

    private PostageScaffolding() {}

    /** A method of the scaffolding begins. */
    @DontInline
    public static void begins(int classNumber, int number) {
        PostageThread state = PostageThreads.current();
        if (state.methodMeter != null) {
            state.methodMeter.enter(classNumber, number, "", PostageMethodMeter.CALLS, FRAME);
            PostageRepeats.changes(PostageRepeats.EFFECT);
            follow(state);
        }
    }

    /** One ends that is not test code. */
    @DontInline
    public static void ends(int classNumber, int number, boolean thrown) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null && meter.isOnTop(meter.find(classNumber, number))) {
            PostageMethodCosts.ends(classNumber, number, thrown);
            meter.mockReturned();
        } else {
            PostageMethodCosts.ends(classNumber, number, thrown);
        }
    }

    /** A reflective look-up of a method begins. An inline mock makes those from inside the user's own class. */
    public static void lookUpBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null && meter.afterMock == meter.instructions) {
            begins(0, 0);
        }
    }

    /** A reflective look-up of a method ends. Class 0 is the JDK's, and so has no rows of its own. */
    public static void lookUpEnds() {
        ends(0, 0, false);
    }

    /** A mocking library answers a call. */
    public static void mockAnswers() {
        PostageThread state = PostageThreads.current();
        if (state.methodMeter != null) {
            state.methodMeter.addRare(PostageMethodMeter.MOCK_CALLS, 1);
            PostageReads.happens(PostageReads.MOCK);
        }
    }

    /** Test code calls the main code, or a library that may run its mappings and queries. Set-up only prepares data. */
    @DontInline
    public static void callsLibrary() {
        PostageThread state = PostageThreads.current();
        PostageMethodMeter meter = state.methodMeter;
        if (meter != null) {
            PostageRepeats.changes(PostageRepeats.BARRIER);
            boolean prepares = state.setUp != null && !meter.hasMainFrames();
            if (prepares || meter.topHas(PostageMethodMeter.SCAFFOLDING)) {
                setScaffolding(state, prepares);
            }
        }
    }

    /** Test code makes a call that only counts if it passes on one from the main code, as a wrapper does. */
    @DontInline
    public static void mayForward() {
        PostageThread state = PostageThreads.current();
        if (state.methodMeter != null) {
            setScaffolding(state, !state.methodMeter.hasMainFrames());
        }
    }

    /** Called when test code resumes its own work. */
    @DontInline
    public static void resumes() {
        PostageThread state = PostageThreads.current();
        if (state.methodMeter != null && !state.methodMeter.paused) {
            setScaffolding(state, true);
        }
    }

    /**
     * Adds the instructions of a test's loop to the scaffolding, as an unsigned amount. Such a loop does not
     * {@linkplain #resumes resume} after each call of the main code, since two swaps take far longer than a small call.
     */
    @DontInline
    public static void count(int amount, int classNumber, int slot) {
        PostageThread state = PostageThreads.current();
        PostageMethodMeter meter = state.methodMeter;
        PostageSheet sheet = state.sheet;
        if (meter != null && sheet != null && sheet != sheet.scaffolding && !meter.hasMainFrames()) {
            PostagePages.marked(sheet.scaffolding.page(classNumber), slot)[slot] += amount & UNSIGNED;
        } else {
            resumes();
            PostageCounters.add(amount, classNumber, slot);
        }
    }

    private static void setScaffolding(PostageThread state, boolean value) {
        if (state.methodMeter.topHas(PostageMethodMeter.NOT_MAIN)) {
            state.methodMeter.setFlag(PostageMethodMeter.SCAFFOLDING, value);
            follow(state);
            state.methodMeter.chooseNextPath();
        }
    }

    /** A library's method begins that counts even if scaffolding calls it. Only its outermost call gets a frame. */
    @DontInline
    public static void productionBegins(int classNumber, int number) {
        PostageThread state = PostageThreads.current();
        PostageMethodMeter meter = state.methodMeter;
        if (meter != null) {
            int row = meter.rowFor(classNumber, number, "");
            if (meter.cells[row + PostageMethodMeter.CALLS]++ == 0 && meter.paused) {
                meter.push(row, PostageMethodMeter.NOT_MAIN);
                follow(state);
                callsLibrary();
            }
        }
    }

    /** A library's method ends that counts even if scaffolding calls it. */
    @DontInline
    public static void productionEnds(int classNumber, int number, boolean thrown) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null && --meter.cells[meter.find(classNumber, number) + PostageMethodMeter.CALLS] == 0) {
            PostageMethodCosts.ends(classNumber, number, thrown);
        }
    }

    /** Makes a thread that has a meter count where its innermost frame says. A request begins as production. */
    static void follow(PostageThread state) {
        PostageSheet sheet = state.sheet;
        PostageMethodMeter meter = state.methodMeter;
        boolean scaffolding = meter.topHas(PostageMethodMeter.SCAFFOLDING)
                && (sheet == null || meter.top > sheet.production.outerFrames);
        meter.pause(scaffolding);
        if (sheet != null && scaffolding != (sheet == sheet.scaffolding)) {
            PostagePages.use(state, scaffolding ? sheet.scaffolding : sheet.production);
        }
    }

    /** The thread has begun to count for a container, but is still in the test framework. No end follows. */
    static void frameworkBegins() {
        begins(0, 1);
    }

    /**
     * A method begins that runs before or after tests. Calls nest. A static initialiser has begun one-time work before,
     * which only applies to its counts if a test or another set-up has caused it.
     *
     * @param self null for a static method
     * @param method its first slot
     * @param container whether it is instead a framework's method that runs a container of tests
     */
    public static void setUpBegins(Object self, int classNumber, int method, boolean container) {
        PostageThread state = PostageThreads.current();
        boolean inBackground = !state.runsTests && state.ownMeter != null && state.ownMeter.top > 0;
        boolean outermost = state.setUpDepth++ == 0 && state.primaryCounters == null && state.sheet == null;
        if (outermost && !inBackground && PostageMethodCosts.on) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.setUpBegins(state, classNumber, method, self, container);
            } finally {
                PostageThreads.unmute(muted);
            }
            if (container) {
                frameworkBegins();
            }
        }
    }

    /** Test code starts something that later tests will share. */
    public static void startsOnce() {
        PostageExecution setUp = PostageThreads.current().setUp;
        if (setUp != null && setUp.oneTimeDepth == 0) {
            setUp.startsOnce = true;
        }
    }

    /** A set-up method ends. A constructor may throw before it has reported its beginning. */
    public static void setUpEnds(boolean thrown) {
        PostageThread state = PostageThreads.current();
        state = PostageThreads.recover(state, state.primary().setUp);
        if (state.setUpDepth > 0 && --state.setUpDepth == 0 && state.setUp != null) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.setUpEnds(state, thrown);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }
}
