package dev.postage.report.upgrade;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.Report;
import java.util.List;

/** Measures scenarios of a {@code postage.yaml} with the options that the user chose. */
@FunctionalInterface
public interface ScenarioMeter {

    /**
     * Measures without checking any limit.
     *
     * @throws LaunchException when nothing can be measured; a program that fails is a result
     */
    Report measure(Configuration configuration, List<ConfiguredScenario> scenarios)
            throws LaunchException, InterruptedException;
}
