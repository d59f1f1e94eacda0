package dev.postage.agent.it;

import java.io.IOException;
import java.nio.file.Files;

/**
 * The folder of instrumented classes that JVMs without {@code pin=on} share, as the test JVMs of a user's project do.
 * It halves the time of a short run if an earlier one had the same unit and kinds of delivery points and tests.
 */
final class GrowingCache {

    private GrowingCache() {}

    /** The agent option that names it. Not for programs with large libraries, which every later JVM would read. */
    static String option(TestJdk jdk) throws IOException {
        return "woven=" + SharedFiles.get(jdk, "growing", Files::createDirectory);
    }
}
