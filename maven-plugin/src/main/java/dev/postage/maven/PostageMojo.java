package dev.postage.maven;

import dev.postage.plugin.BuildLog;
import dev.postage.plugin.PluginOptions;
import dev.postage.plugin.PostageCommand;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;
import org.apache.maven.toolchain.ToolchainManager;

/** The options that all goals share, and what Maven knows about the module's class path and JDK. */
abstract class PostageMojo extends AbstractMojo {
    private final ToolchainManager toolchains;

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private MavenSession session;

    @Parameter(defaultValue = "${plugin.artifactMap}", readonly = true, required = true)
    private Map<String, Artifact> artifacts;

    /** The file with the scenarios. Default: {@code postage.yaml}, if it exists. */
    @Parameter(property = "postage.config")
    private File config;

    /** The name of the baseline, a file in the folder {@code baselines} next to the scenarios. Default: {@code main}, if it exists. */
    @Parameter(property = "postage.baseline")
    private String baseline;

    /** Skips the goal. */
    @Parameter(property = "postage.skip", defaultValue = "false")
    private boolean skip;

    /** Extra arguments for the command, such as {@code --limit} and {@code *:objects<=12}. */
    @Parameter(property = "postage.arguments")
    private List<String> arguments;

    /** Selects a JDK from {@code toolchains.xml}, as Surefire's parameter of this name does. Default: the project's toolchain. */
    @Parameter
    private Map<String, String> jdkToolchain;

    PostageMojo(ToolchainManager toolchains) {
        this.toolchains = toolchains;
    }

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        publishForkedArtifacts();
        try {
            if (skip) {
                getLog().info("Skipped, because postage.skip is set");
                skipped();
            } else {
                run(scenarios());
            }
        } catch (PostageException e) {
            if (e.isVerdict()) {
                throw new MojoFailureException(e.getMessage(), e);
            }
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    /**
     * A forked lifecycle packages a copy of the project, which Maven 3 ignores when it resolves the dependencies of later modules.
     * They would fail, or be measured with an old jar from the local repository.
     */
    @SuppressWarnings("deprecation") // MavenProjectHelper would only create the same artifacts again
    private void publishForkedArtifacts() {
        MavenProject forked = project.getExecutionProject();
        if (forked != null && project.getArtifact().getFile() == null) {
            project.getArtifact().setFile(forked.getArtifact().getFile());
            List.copyOf(forked.getAttachedArtifacts()).forEach(project::addAttachedArtifact);
        }
    }

    abstract void run(ScenarioCommands scenarios) throws PostageException;

    /** Called instead of {@link #run} when the goal is skipped. */
    void skipped() {}

    final MavenProject project() {
        return project;
    }

    final MavenSession session() {
        return session;
    }

    /** The folder for a module's results, which may not exist. */
    static Path results(MavenProject module) {
        return Path.of(module.getBuild().getDirectory(), "postage");
    }

    /** The module's artifact ID, with its group ID if another module of the build has the same. */
    final String name(MavenProject module) {
        long namesakes = session.getProjects().stream()
                .filter(other -> other.getArtifactId().equals(module.getArtifactId()))
                .count();
        return (namesakes > 1 ? module.getGroupId() + ":" : "") + module.getArtifactId();
    }

    private ScenarioCommands scenarios() throws MojoExecutionException {
        Path directory = project.getBasedir().toPath();
        BuildLog log = new BuildLog(System.out::println, getLog()::info, getLog()::warn);
        PluginOptions options = new PluginOptions(
                directory,
                Optional.ofNullable(config).map(File::toPath),
                Optional.ofNullable(baseline),
                arguments == null ? List.of() : arguments);
        Path jar = artifacts.get("dev.postage:postage").getFile().toPath();
        return new ScenarioCommands(new PostageCommand(jar, directory, log), options, classPath(), toolchainHome());
    }

    private String classPath() throws MojoExecutionException {
        try {
            return String.join(File.pathSeparator, project.getTestClasspathElements());
        } catch (DependencyResolutionRequiredException e) {
            throw new MojoExecutionException("Could not resolve the test class path: " + e.getMessage(), e);
        }
    }

    private Optional<Path> toolchainHome() throws MojoExecutionException {
        Optional<Toolchain> toolchain = toolchain();
        if (toolchain.isEmpty()) {
            return Optional.empty();
        }
        String java = toolchain.get().findTool("java");
        if (java == null) {
            throw new MojoExecutionException(
                    "The toolchain " + toolchain.get() + " has no bin/java. Correct its jdkHome in toolchains.xml.");
        }
        return Optional.of(Path.of(java).toAbsolutePath().getParent().getParent());
    }

    private Optional<Toolchain> toolchain() throws MojoExecutionException {
        if (jdkToolchain == null || jdkToolchain.isEmpty()) {
            return Optional.ofNullable(toolchains.getToolchainFromBuildContext("jdk", session));
        }
        List<Toolchain> matching = toolchains.getToolchains(session, "jdk", jdkToolchain);
        if (matching.isEmpty()) {
            throw new MojoExecutionException("No JDK in toolchains.xml matches jdkToolchain " + jdkToolchain + ".");
        }
        return Optional.of(matching.get(0));
    }
}
