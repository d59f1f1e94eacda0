package dev.postage.report.cli.upgrade;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.timing.TimedProgram;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Map;

/** Measures scenarios of a {@code postage.yaml} with the options that the user chose. */
public interface ScenarioMeter {

    /**
     * Measures without checking any limit.
     *
     * @throws LaunchException when nothing can be measured; a program that fails is a result
     */
    Report measure(Configuration configuration, List<ConfiguredScenario> scenarios)
            throws LaunchException, InterruptedException;

    /**
     * Times scenarios uncounted, if the user asked for that.
     *
     * @return by name; empty if the user did not ask
     * @throws LaunchException if the JVM cannot be used; a program that fails is a result
     */
    Map<String, TimedProgram> time(Configuration configuration, List<ConfiguredScenario> scenarios)
            throws LaunchException, InterruptedException;
}
