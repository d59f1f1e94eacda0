package dev.postage.report.measure;

import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.AgentOptions;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.HugePages;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.Processes;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of an {@link Engine}.
 *
 * @param jvm the kind of JVM that scenarios run in
 * @param timeLimit how long one run may take
 * @param broker empty if no scenario needs one
 * @param output receives all output of the measured programs
 */
public record Setting(ChildJvm jvm, Duration timeLimit, Optional<Broker> broker, PrintStream output) {

    /** A setting that discards the programs' output. */
    public Setting(ChildJvm jvm, Duration timeLimit, Optional<Broker> broker) {
        this(jvm, timeLimit, broker, Processes.discarding());
    }

    /**
     * A JVM that counts, with the agent that belongs to this engine.
     *
     * @param java the installation
     * @param mode one that is {@linkplain Mode#exactOn exact} there
     * @param environment this process's environment, from which only a few variables are passed on
     * @throws LaunchException if there is no agent, or if the installation is not HotSpot
     */
    public static ChildJvm jvm(JavaHome java, Mode mode, Map<String, String> environment) throws LaunchException {
        java.requireHotSpot();
        return new ChildJvm(
                java, mode, new AgentOptions(AgentJar.loadable(), false, true), HugePages.here(), environment);
    }
}
