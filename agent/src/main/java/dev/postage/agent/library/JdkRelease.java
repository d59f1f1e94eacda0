package dev.postage.agent.library;

/** Feature releases of the JDK, such as 17. */
public final class JdkRelease {
    /** On a newer release, the agent checks that the methods it relies on exist, and reports carry a warning. */
    public static final int NEWEST_TESTED = 27;

    private JdkRelease() {}

    /**
     * The running JDK's release. It is not taken from {@code Runtime.version()}, whose first call is part of the cost
     * of a program.
     */
    public static int running() {
        return Integer.parseInt(System.getProperty("java.specification.version"));
    }
}
