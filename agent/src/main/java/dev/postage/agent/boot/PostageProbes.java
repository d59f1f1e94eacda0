package dev.postage.agent.boot;

/** Holds JaCoCo's probe arrays by its class IDs, so that classes need none of JaCoCo's fields and methods. */
public final class PostageProbes {
    private static final PostageProbes[] TABLE = new PostageProbes[1 << 14];

    private final long id;
    private final boolean[] array;
    private final PostageProbes next;

    private PostageProbes(long id, boolean[] array, PostageProbes next) {
        this.id = id;
        this.array = array;
        this.next = next;
    }

    /** Must be called before the class is defined. */
    public static synchronized void register(long id, boolean[] array) {
        int index = (int) id & (TABLE.length - 1);
        TABLE[index] = new PostageProbes(id, array, TABLE[index]);
    }

    /** The probes of a registered class. */
    public static boolean[] of(long id) {
        PostageProbes entry = TABLE[(int) id & (TABLE.length - 1)];
        while (entry.id != id) {
            entry = entry.next;
        }
        return entry.array;
    }

    /** Marks the code up to the next store as JaCoCo's. Marks only run in code that is not instrumented. */
    public static void probe() {}

    /** Marks the next jump as one that JaCoCo has inverted or added. */
    public static void jump() {}

    /** Returns the transformer that the JDK calls in place of a registered one. */
    public static Object substitute(Object transformer) {
        return PostageThreads.hooks.substitute(transformer);
    }
}
