package dev.postage.report.launch;

import java.nio.file.Path;

/**
 * The agent of a measured JVM.
 *
 * @param jar the agent's jar
 * @param byPath whether it also counts by call path
 * @param wholeRun whether call paths are also kept for the code before the first delivery and after the last
 */
public record AgentOptions(Path jar, boolean byPath, boolean wholeRun) {}
