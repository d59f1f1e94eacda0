package dev.postage.agent.sites;

/** What the counts file says about an extra metric, apart from its counts. */
public interface RequestedMetric {
    /** The metric exactly as the user wrote it. */
    String label();

    /**
     * Why the metric's counts are incomplete or meaningless, in a sentence or two for the user; empty if they are correct. Called
     * once at exit, after the last snapshot, so it may load classes.
     *
     * @param loadedClasses all classes in the JVM
     */
    default String problem(Class<?>[] loadedClasses) {
        return "";
    }
}
