package dev.postage.maven;

import dev.postage.plugin.PluginOptions;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import java.io.File;
import java.util.List;
import java.util.Optional;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.toolchain.ToolchainManager;

/** A goal that works on the scenarios of a module's {@code postage.yaml}. */
abstract class ScenarioMojo extends PostageMojo {
    /** The file with the scenarios. Default: {@code postage.yaml}, if it exists. */
    @Parameter(property = "postage.config")
    private File config;

    /**
     * The name of the baseline, a file in the folder {@code baselines} next to the scenarios. Default: {@code main}, or
     * the only one there is.
     */
    @Parameter(property = "postage.baseline")
    private String baseline;

    /** Extra arguments for the command, such as {@code --limit} and {@code *:objects<=12}. */
    @Parameter(property = "postage.arguments")
    private List<String> arguments;

    ScenarioMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    final void run() throws PostageException, MojoExecutionException {
        PluginOptions options = new PluginOptions(
                project().getBasedir().toPath(),
                Optional.ofNullable(config).map(File::toPath),
                Optional.ofNullable(baseline),
                arguments == null ? List.of() : arguments);
        run(new ScenarioCommands(command(), options, classPath(), toolchainHome()));
    }

    abstract void run(ScenarioCommands scenarios) throws PostageException;

    private String classPath() throws MojoExecutionException {
        try {
            return String.join(File.pathSeparator, project().getTestClasspathElements());
        } catch (DependencyResolutionRequiredException e) {
            throw new MojoExecutionException("Could not resolve the test class path: " + e.getMessage(), e);
        }
    }
}
