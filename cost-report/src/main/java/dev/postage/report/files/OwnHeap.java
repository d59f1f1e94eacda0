package dev.postage.report.files;

/** What to tell a user when Postage's own JVM lacks memory. */
public final class OwnHeap {
    private static final int MIN_SUGGESTED_MB = 1024;

    private OwnHeap() {}

    /** Avoids {@code JAVA_TOOL_OPTIONS}, which would also change the heap of the measured JVMs. */
    public static String remedy() {
        long megabytes = Math.max(MIN_SUGGESTED_MB, 2 * (Runtime.getRuntime().maxMemory() >> 20));
        return "give it more with POSTAGE_OPTS=-Xmx" + (megabytes + MIN_SUGGESTED_MB - 1) / MIN_SUGGESTED_MB
                + "g, or with that option before -jar";
    }
}
