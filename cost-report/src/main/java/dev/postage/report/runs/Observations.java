package dev.postage.report.runs;

import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.UncountedCode;
import java.util.Set;

/**
 * The entries of a {@link Fingerprint} that record what a program was seen to do with dates, random numbers, tasks and
 * libraries. Unlike conditions, they may differ between the runs of one measurement: a short run may never reach the
 * code in question.
 */
public final class Observations {
    /**
     * The date that the program read: {@link #FIXED}, {@link #REAL} with or without a reason after it, or {@link #UNREAD}. Absent
     * in older files, and if the program had the machine's clock and did not read it.
     */
    public static final String DATE = Fingerprint.PROGRAM + "date";

    /** The program read the fixed date. */
    public static final String FIXED = "fixed";

    /** The date at which a program with the fixed date starts, as people read it. */
    public static final String FIXED_DATE = "2026-10-20 10:10:10 UTC";

    /** The program read the real date. */
    public static final String REAL = "real";

    /** The program did not read the date. */
    public static final String UNREAD = "unread";

    /**
     * The classes that drew random numbers from fixed seeds in a program whose output others may store, separated by spaces.
     * Absent if there were none.
     */
    public static final String RANDOM = Fingerprint.PROGRAM + "random";

    /**
     * A digest of the JDK's classes that the messages ran. Only a new baseline, or a comparison with another platform,
     * has it.
     */
    public static final String JDK_CLASSES = Fingerprint.PROGRAM + "jdkClasses";

    /** The label of a metric which shows that the runs found what earlier ones had stored. Absent if none does. */
    public static final String STORED = Fingerprint.PROGRAM + "stored";

    /** How many followed tasks had not run when the program ended. Absent if there were none. */
    public static final String PENDING_TASKS = Fingerprint.PROGRAM + "pendingTasks";

    /** Present if the {@code inside} methods handed a task to another thread. */
    public static final String FOLLOWED_TASKS = Fingerprint.PROGRAM + "followedTasks";

    /** The agent's warnings about library versions that it does not support, as sentences. Absent if there were none. */
    public static final String LIBRARY_WARNINGS = Fingerprint.PROGRAM + "libraryWarnings";

    /** Name of a baseline's entry for the digest of all that could affect a test with {@code @MessageCost} when it was saved. */
    public static final String TEST_INPUTS = Fingerprint.PROGRAM + "testInputs";

    /**
     * Name of a baseline's entry for what such a test counted in a shared JVM when it was saved: the instructions, objects and bytes
     * of all messages, separated by spaces. Absent if it counted the same as in a JVM of its own.
     */
    public static final String TEST_SHARED = Fingerprint.PROGRAM + "testShared";

    /**
     * The kinds of connection that the messages used, separated by semicolons, such as {@code outgoing TCP with TCP_NODELAY}.
     * Absent in older files, and if there were none.
     */
    public static final String SOCKET_OPTIONS = Fingerprint.PROGRAM + "socketOptions";

    private static final Set<String> NAMES = Set.of(
            SOCKET_OPTIONS,
            DATE,
            RANDOM,
            STORED,
            JDK_CLASSES,
            PENDING_TASKS,
            FOLLOWED_TASKS,
            LIBRARY_WARNINGS,
            UncountedCode.IN_BACKGROUND,
            UncountedCode.PASSES,
            RepeatedCall.ENTRY,
            ReadPath.ENTRY);

    private Observations() {}

    /** Whether the entry with this name is one of these. */
    public static boolean isOne(String name) {
        return NAMES.contains(name);
    }
}
