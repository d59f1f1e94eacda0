package dev.postage.report.launch;

import java.util.List;

/**
 * How often a measured JVM interprets a method before it compiles it. Instrumented methods are slow to compile, and the thread
 * waits meanwhile, so the JVM's defaults waste time on methods that only run during startup. Compiled code counts what the
 * interpreter counts, so the thresholds are not part of the fingerprint.
 */
final class CompileThresholds {
    /** Five times the defaults. Higher values slow down programs with a long startup. */
    static final List<String> FLAGS = List.of(
            "-XX:Tier3InvocationThreshold=1000",
            "-XX:Tier3MinInvocationThreshold=500",
            "-XX:Tier3CompileThreshold=10000");

    private CompileThresholds() {}

    /** The JVM options for a mode. */
    static List<String> words(Mode mode) {
        return mode == Mode.FAST ? FLAGS : List.of();
    }
}
