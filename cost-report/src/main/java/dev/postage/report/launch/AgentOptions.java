package dev.postage.report.launch;

import java.nio.file.Path;

/**
 * The agent in a measured JVM.
 *
 * @param jar the agent
 * @param byPath whether it counts by call path too
 * @param wholeRun whether paths are wanted of what runs before the first delivery and after the last too
 */
public record AgentOptions(Path jar, boolean byPath, boolean wholeRun) {

    /** An agent that keeps all call paths, or none. */
    public AgentOptions(Path jar, boolean byPath) {
        this(jar, byPath, true);
    }

    /** An agent that counts by method alone, which is quicker. */
    public AgentOptions(Path jar) {
        this(jar, false);
    }
}
