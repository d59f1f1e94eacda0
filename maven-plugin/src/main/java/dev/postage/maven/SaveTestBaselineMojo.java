package dev.postage.maven;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.SuiteCommands;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.toolchain.ToolchainManager;

/**
 * Saves the costs of the tests that ran after {@code prepare-agent} as the baseline for {@code check-tests}. Tests that did not
 * run keep their entries.
 */
@Mojo(name = SaveTestBaselineMojo.GOAL, threadSafe = true)
public final class SaveTestBaselineMojo extends SuiteMojo {
    static final String GOAL = "save-test-baseline";

    /** Called by Maven. */
    @Inject
    public SaveTestBaselineMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run(SuiteCommands suite) throws PostageException {
        suite.saveBaseline();
    }
}
