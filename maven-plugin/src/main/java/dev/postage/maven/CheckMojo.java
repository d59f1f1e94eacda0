package dev.postage.maven;

import dev.postage.plugin.CommandResult;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import dev.postage.plugin.SuiteCommands;
import java.nio.file.Path;
import java.util.Optional;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.toolchain.ToolchainManager;

/**
 * Measures the scenarios of {@code postage.yaml} and fails the build when a message costs more than its limit. Also writes one
 * report for all modules, which includes the tests with {@code @MessageCost}.
 */
@Mojo(
        name = "check",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
public final class CheckMojo extends ScenarioMojo {
    /** Called by Maven. */
    @Inject
    public CheckMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        CommandResult outcome = scenarios.check(results(project()), "mvn postage:save-baseline", "mvn postage:accept");
        Optional<Path> page = new ReactorReport(this).update(file -> !file.endsWith(SuiteCommands.RESULT));
        outcome.require(ReactorReport.details(page));
        if (page.isEmpty()) {
            getLog().info("Nothing to measure: this module has no postage.yaml and no tests with @MessageCost");
        }
    }
}
