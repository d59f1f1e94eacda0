package dev.postage.maven;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.SuiteCommands;
import dev.postage.plugin.SuiteOptions;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.toolchain.ToolchainManager;

/** A goal that reads the counts of a module's tests, which ran after {@link PrepareAgentMojo} in this build or the last one. */
abstract class SuiteMojo extends PostageMojo {
    /**
     * The name of the baseline, which is the module's file {@code baselines/NAME.tests}. Default: {@code main}, or the
     * only one there is.
     */
    @Parameter(property = "postage.baseline")
    private String baseline;

    /** Whether small growth of a test fails the build, instead of getting a notice. Default: the choice that the baseline was saved with. */
    @Parameter(property = "postage.strict")
    private Boolean strict;

    /** Extra arguments for {@code postage read} when the tests are checked, such as {@code --limit} and {@code *:objects<=900}. */
    @Parameter(property = "postage.testArguments")
    private List<String> testArguments;

    SuiteMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    final void run() throws PostageException {
        requireAgentInAllTests();
        if (counts().isEmpty()) {
            getLog().info("Nothing to do: no tests ran in this module");
            return;
        }
        if (PrepareAgentMojo.ranBefore(this)) {
            // plugins may have added resource folders since then
            new ModuleFolders(project()).describe().writeTo(counts());
        }
        SuiteOptions options = new SuiteOptions(
                project().getBasedir().toPath(),
                Optional.ofNullable(baseline),
                Optional.ofNullable(strict),
                testArguments == null ? List.of() : testArguments);
        run(new SuiteCommands(command(), options, List.of(counts())));
    }

    abstract void run(SuiteCommands suite) throws PostageException;

    /** Tests that ran without the agent must not look like tests that were skipped, or be judged by older counts. */
    private void requireAgentInAllTests() throws PostageException {
        List<TestPlugin> ran = Stream.of(TestPlugin.values())
                .filter(plugin -> plugin.reports(project()).anyMatch(this::isCurrent))
                .toList();
        if (PrepareAgentMojo.ranBefore(this)) {
            requireAttached(ran);
        } else if (!ran.isEmpty() || (counts().isEmpty() && hasTests())) {
            throw new PostageException("The tests have not been counted. Run postage:prepare-agent before them, as in"
                    + " 'mvn postage:prepare-agent test postage:check-tests', or add that goal to the plugin's"
                    + " executions in the POM.");
        }
    }

    private void requireAttached(List<TestPlugin> ran) throws PostageException {
        String obstacles = ran.stream()
                .flatMap(plugin -> plugin.obstacle(session(), project()).stream())
                .collect(Collectors.joining(" "));
        if (!obstacles.isEmpty()) {
            throw new PostageException("Tests ran without Postage's agent. " + obstacles);
        }
        if (!ran.isEmpty() && counts().isEmpty()) {
            throw new PostageException("Tests ran, but no JVM wrote counts to " + counts().path()
                    + ". Check that postage:prepare-agent runs before the tests, and that they run in a forked JVM.");
        }
    }

    private boolean hasTests() {
        return !project().getPackaging().equals("pom")
                && project().getTestCompileSourceRoots().stream().anyMatch(root -> new File(root).isDirectory());
    }
}
