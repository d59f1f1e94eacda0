package dev.postage.agent.library;

import java.util.List;
import java.util.Map;

/** What the agent needs to know about libraries in order to count their native calls. Names are internal names. */
public final class JniLibraries {
    /** Language runtimes that have no native methods, and are called too often to check each call. */
    public static final List<String> PACKAGES_WITHOUT_NATIVES = List.of("kotlin/", "scala/", "org/codehaus/groovy/");

    /** Abstract types, each with its only implementation, which has native methods. */
    public static final Map<String, String> IMPLEMENTATIONS =
            Map.of("org/xerial/snappy/SnappyApi", "org/xerial/snappy/SnappyNative");

    private JniLibraries() {}
}
