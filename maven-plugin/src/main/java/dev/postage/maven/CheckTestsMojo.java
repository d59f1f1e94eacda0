package dev.postage.maven;

import dev.postage.plugin.CommandResult;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.SuiteCommands;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.toolchain.ToolchainManager;

/** Fails the build when tests that ran after {@code prepare-agent} cost more than their baseline or a limit allows. */
@Mojo(name = "check-tests", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class CheckTestsMojo extends SuiteMojo {
    /** Called by Maven. */
    @Inject
    public CheckTestsMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run(SuiteCommands suite) throws PostageException {
        // in 'mvn verify postage:save-test-baseline', the old baseline would fail the build before it is replaced
        if (isRequested(SaveTestBaselineMojo.GOAL)) {
            getLog().info("Skipped, because this build saves the baseline");
            return;
        }
        // without the tests, that goal would save this run's counts even after the code has changed
        String tests = isRequested("prepare-agent") ? "postage:prepare-agent test" : "verify";
        CommandResult outcome =
                suite.check(results(project()), "mvn " + tests + " postage:" + SaveTestBaselineMojo.GOAL);
        outcome.require(
                ReactorReport.details(new ReactorReport(this).update(file -> file.endsWith(SuiteCommands.RESULT))));
    }

    private boolean isRequested(String goal) {
        return session().getGoals().stream().anyMatch(each -> each.contains(":" + goal));
    }
}
