package dev.postage.maven;

import dev.postage.plugin.BuildReport;
import dev.postage.plugin.CommandResult;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import java.nio.file.Path;
import java.util.List;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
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
public final class CheckMojo extends PostageMojo {
    /** Called by Maven. */
    @Inject
    public CheckMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        CommandResult outcome = scenarios.check(results(project()), "mvn postage:save-baseline");
        report(scenarios, List.of(project())).addToJobSummary();
        // each module rewrites the page, so that it exists even if a later module fails; -T runs modules concurrently
        synchronized (CheckMojo.class) {
            BuildReport report = report(scenarios, session().getProjects());
            if (report.isEmpty()) {
                outcome.require();
                getLog().info("Nothing to measure: this module has no postage.yaml and no tests with @MessageCost");
                return;
            }
            Path page = results(session().getTopLevelProject()).resolve("report.html");
            report.writePage(page);
            outcome.require("See the output above and " + page);
        }
    }

    /** The results that these modules have written during this build. */
    private BuildReport report(ScenarioCommands scenarios, List<MavenProject> modules) throws PostageException {
        long start = session().getStartTime().toInstant().toEpochMilli();
        BuildReport report = new BuildReport(scenarios.command());
        for (MavenProject module : modules) {
            report.add(name(module), results(module), file -> file.toFile().lastModified() >= start);
        }
        return report;
    }
}
