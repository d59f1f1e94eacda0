package dev.postage.report.runs;

/**
 * The thresholds that separate a real change in cost from noise. Changing one can change verdicts on existing
 * baselines.
 *
 * <p>These are round numbers chosen by judgement. If a measurement supports a value, its comment says "Observed".
 * <b>The others have no recorded data behind them</b>: their comments explain why a threshold is needed, not why it has
 * that value. {@code docs/results/suites.md} reports how the suite gate did on real commits.
 *
 * <p>A {@code DIVISOR} of 50 means one fiftieth, and a {@code FACTOR} of 4 means four times.
 */
public final class NoiseThresholds {
    // Any count

    /**
     * A count that moves by less may only have met other hash codes, or another order of class loading. Observed:
     * identity hash codes move a Spring test by about 0.1 %, and another agent moves startup by a few hundredths of a
     * percent.
     */
    public static final int JITTER_PERCENT = 1;

    /**
     * How far a count may move if it comes from one JVM, like that of a line or an endpoint, and so has no spread
     * between JVMs. Observed: under 1 % for the endpoints of a Spring service.
     */
    public static final int SINGLE_JVM_NOISE_PERCENT = 2;

    /** How far a varying built-in metric may move, because a few JVMs do not show its whole range. */
    public static final int BUILT_IN_NOISE_PERCENT = 5;

    /**
     * If a test moves by more, it has probably swapped work with other tests, such as filling a cache. Observed:
     * earlier tests move a Spring test by about 1 %.
     */
    public static final int TEST_ORDER_PERCENT = 5;

    /**
     * The share of messages that may meet a rare event, such as an idle timeout or a stray allocation. It is well
     * below one, so that one more of anything in each message still counts.
     */
    public static final int RARE_EVENT_DIVISOR = 10;

    // Retained memory

    /** Linking a call site or loading a few classes is assumed to leave fewer live objects of one type than this. */
    public static final int ONE_OFF_OBJECTS = 64;

    /** The size allowed for each array that such one-time work leaves behind. */
    public static final int ONE_OFF_ARRAY_BYTES = 256;

    /** Arrays must grow by this much even in a short run, so that one longer string does not look like a leak. */
    public static final int MIN_ARRAY_GROWTH_BYTES = 100;

    /** Long runs collect more stray objects, so a type only leaks if it gains an object at least this often. */
    public static final int MAX_MESSAGES_PER_LEAKED_OBJECT = 16;

    /** A leak is rounded to whole objects per message if it is this close, because linking adds a few more. */
    public static final int LEAK_ROUNDING_DIVISOR = 10;

    // The cost of a scenario

    /** The share of the steady cost by which a count may be off if it includes startup or the final flush. */
    public static final int START_AND_END_DIVISOR = 10;

    /** Uncounted threads may do this share of the steady cost, because timers and housekeeping are never idle. */
    public static final int HOUSEKEEPING_DIVISOR = 100;

    /** Work after the last message may reach this share of the steady cost, to flush buffers and close connections. */
    public static final int SHUTDOWN_WORK_DIVISOR = 4;

    /** A line with a smaller share of the growth is not blamed, because it is probably noise or a side effect. */
    public static final int MIN_CULPRIT_PERCENT = 2;

    // Comparing a scenario with its baseline

    /** The time estimate uses an approximate instruction mix, so it only counts as changed if it moves this much. */
    public static final int CLEAR_TIME_PERCENT = 10;

    /**
     * A percentage is useless near zero, so a built-in metric may also move by this share of its default limit's floor.
     */
    public static final int LIMIT_FLOOR_DIVISOR = 4;

    /** A change within those allowances can still count if it is this many times the two spreads together. */
    public static final int CERTAIN_CHANGE_FACTOR = 10;

    /**
     * Such a change must be a whole number per message or exceed this share, because a heartbeat can affect all JVMs
     * alike.
     */
    public static final int LARGE_CHANGE_DIVISOR = 10;

    /** How much slower another machine may be. Its idle threads time out that much more often per message. */
    public static final int SLOWER_MACHINE_FACTOR = 3;

    // Threads that are not counted

    /**
     * A thread may be a timer as far as it runs no more instructions than this for each microsecond that it sleeps. Unlike its cost
     * per message, that ratio does not depend on how fast messages are handled.
     */
    public static final int TIMER_INSTRUCTIONS_PER_MICRO = 200;

    /** Under another load, their work may rise by this many times its spread. */
    public static final int BACKGROUND_SPREAD_FACTOR = 5;

    /** Growth on background threads is only worth mentioning from this share of the counted instructions. */
    public static final int BACKGROUND_SHARE_DIVISOR = 20;

    /**
     * Growth on background threads must also be this share of their own work, because threads batch more or less of it
     * from run to run.
     */
    public static final int BACKGROUND_GROWTH_DIVISOR = 4;

    /** Work of this many times the known cost is mentioned even if it may be a timer's, or has no baseline. */
    public static final int DOMINANT_BACKGROUND_FACTOR = 10;

    // Saving a baseline again

    /** Each JVM starts a little differently, so a whole run keeps its saved totals if they are within this share. */
    public static final int WHOLE_RUN_DIVISOR = 1_000;

    /** An item up to this many times its metric's noise, such as a pool's test query, may appear or disappear. */
    public static final int RARE_ITEM_FACTOR = 4;

    // Retained memory of a service

    /** How much a service's arrays of one type may grow in every round. Observed: 16 KB of bytes in a Spring service without a leak. */
    public static final int SERVICE_BUFFER_BYTES = 64 * 1024;

    // Test suites

    /** A test may always grow by this many instructions, because one null check can be over 5 % of a tiny test. */
    public static final int TEST_INSTRUCTIONS_FLOOR = 50;

    /** A full buffer or a keep-alive is charged to whichever run comes next, which only evens out over many runs. */
    public static final int MIN_RUNS_FOR_WRITE_LIMITS = 200;

    /** A test can inherit work from several others, so it must grow by this many times the largest saving. */
    public static final int INHERITED_WORK_FACTOR = 4;

    // Baselines from another platform

    /** How much an update or another vendor's JDK may add to the cost of unchanged code. */
    public static final int PLATFORM_PERCENT = 100;

    /** How much it may add to any metric of a message, such as the objects of one that allocated none. */
    public static final int PLATFORM_FLOOR = 2;

    /**
     * How much another operating system may add to edited code that calls it. Observed: building a path differs by 121
     * % between Linux and Windows.
     */
    public static final int OTHER_SYSTEM_PERCENT = 300;

    /** The proportions of work that allocates freely. */
    public static final Counts USUAL_COST = new Counts(100, 1, 32);

    /** Without a call tree, how many instructions the JDK is taken to execute for each one in the operating system's classes. */
    public static final int SYSTEM_CALLEE_FACTOR = 20;

    /** The share of a cost by which the same libraries may differ, because hash codes and the lengths of paths do. */
    public static final int PLATFORM_LIBRARY_PERCENT = 2;

    /** How much a test's instructions outside the JDK grow at least if its main loop runs twice as often. */
    public static final int NEARLY_DOUBLE_PERCENT = 75;

    private NoiseThresholds() {}
}
