package dev.postage.agent.counts;

import java.util.Map;

/**
 * What a method of the project, or one call in it, cost in all runs of a test or request. It includes callees and
 * lambdas, but no one-time work, and in a file with {@link ProductionCounts} no scaffolding. With the agent option
 * {@code methods=lines}, the instructions and objects of a call leave out those of the project's methods.
 *
 * @param method for a call, its descriptor ends with a {@link SourceSite}
 * @param entries how often it began while it was not on the stack, including the {@link #DEFERRED} times
 * @param events by the label of a metric, or by one of the constants here. Patterns, reads and writes are those that
 *     no other method of the project has made
 */
public record InclusiveCost(MethodName method, long entries, long instructions, long blocks, Map<String, Long> events) {
    /** The label of {@link #entries}. Call paths that are split by line have it as a metric. */
    public static final String ENTRIES = "entries";

    /** A lambda ran after its method had returned, or on another thread. */
    public static final String DEFERRED = "deferred";

    /** A call ended with an exception. */
    public static final String THROWN = "thrown";

    /** A call compiled a regular expression. */
    public static final String PATTERNS = "patterns";

    /** Most of the instructions that went into compiling those; only with the agent option {@code methods=lines}. */
    public static final String COMPILING = "compiling";

    /** A call set up a library, and its instructions and objects are left out; only with {@code methods=lines}. */
    public static final String FIRST_USES = "first.uses";

    /** The instructions of the {@link #FIRST_USES}, without class loading and static initialisers. */
    public static final String IN_FIRST_USES = "first.uses.instructions";

    /**
     * The bytes of the arrays that it allocated. Most other objects only get their size when the counts are written.
     */
    public static final String ARRAY_BYTES = "arrays";

    /** A method's instructions without its callees; only with {@code methods=lines}, and not on a test's own thread. */
    public static final String OWN = "own.instructions";

    /** The instructions of the mocks and test code that it called, which its cost leaves out. */
    public static final String SCAFFOLDING = "scaffolding";

    public static final String SCAFFOLDING_OBJECTS = "scaffolding.objects";
    public static final String SCAFFOLDING_ARRAYS = "scaffolding.arrays";

    /**
     * A method's instructions in log lines outside loops, and in the method handles that implement the methods of
     * records.
     */
    public static final String INCIDENTAL = "incidental";

    /** How many calls mocks have answered for it. */
    public static final String MOCK_CALLS = "mock.calls";

    /** How often it waited or polled for input; not on a test's own thread. */
    public static final String TURNS = "turns";

    /** How often its calls took an exclusive lock. */
    public static final String LOCKS = "call.locks";

    /** The different locks that were older than the call, which here takes the place of a message. */
    public static final String SHARED_LOCKS = "locks.shared";

    public InclusiveCost {
        events = Map.copyOf(events);
    }

    /** Joins the names of a method into one constant for instrumented code. The class's name has slashes. */
    public static String join(String className, String name, String descriptor) {
        return className + "." + name + "." + descriptor;
    }

    /** Reverses {@link #join}. */
    public static MethodName parse(String joined) {
        String[] parts = joined.split("\\.", 3);
        return new MethodName(parts[0].replace('/', '.'), parts[1], parts[2]);
    }
}
