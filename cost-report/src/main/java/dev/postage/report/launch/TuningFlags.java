package dev.postage.report.launch;

import java.util.List;

/**
 * Flags that only make a measured JVM faster, and so are not part of the fingerprint. Most say when it compiles a method, and how much it
 * inlines. Instrumented methods are slow to compile, and the thread waits meanwhile, so the JVM's defaults waste time on methods that only
 * run during startup.
 */
final class TuningFlags {
    static final List<String> FLAGS = List.of(
            // five times the defaults; higher values slow down programs with a long startup
            "-XX:Tier3InvocationThreshold=1000",
            "-XX:Tier3MinInvocationThreshold=500",
            "-XX:Tier3CompileThreshold=10000",
            // getters ignore the thresholds and are compiled at the interpreter's first report: after 1,024 calls, not
            // 128
            "-XX:Tier0InvokeNotifyFreqLog=10",
            // overrides the larger size that baselines record, which costs more compile time than it saves
            "-XX:C1MaxInlineSize=35",
            // likewise: this is only resized beyond two million symbols, and fits into the processor's cache
            "-XX:SymbolTableSize=262144");

    private TuningFlags() {}

    /** The JVM options for a mode. */
    static List<String> words(Mode mode) {
        return mode == Mode.FAST ? FLAGS : List.of();
    }
}
