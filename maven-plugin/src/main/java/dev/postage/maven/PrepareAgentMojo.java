package dev.postage.maven;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.TestAgent;
import java.nio.file.Path;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.toolchain.ToolchainManager;

/**
 * Attaches the agent to the JVMs of Surefire and Failsafe, so that they count what each test costs, and deletes the counts of
 * earlier builds. It leaves {@code argLine} to the POM and to other agents, such as JaCoCo's.
 */
@Mojo(name = "prepare-agent", defaultPhase = LifecyclePhase.INITIALIZE, threadSafe = true)
public final class PrepareAgentMojo extends PostageMojo {
    private static final String PREPARED = "agent prepared";

    /** Additional options for the agent, separated by commas, such as {@code exclude=com.example.gen.*}. */
    @Parameter(property = "postage.agentOptions")
    private String agentOptions;

    /** Called by Maven. */
    @Inject
    public PrepareAgentMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run() throws PostageException, MojoExecutionException {
        TestAgent agent = new TestAgent(
                jar(),
                toolchainHome().orElse(Path.of(System.getProperty("java.home"))),
                counts(),
                results(project()).resolve("class-cache"),
                agentOptions == null ? "" : agentOptions);
        agent.prepare();
        // a goal that forks the lifecycle after the tests, such as source:jar, runs this one again
        if (context().put(PREPARED, true) == null) {
            agent.counts().clear();
        }
        new ModuleFolders(project()).describe().writeTo(counts());
        for (TestPlugin plugin : TestPlugin.values()) {
            plugin.obstacle(session(), project()).ifPresent(why -> getLog().warn("Tests will not be counted. " + why));
            if (plugin.canAttach(session(), project())) {
                plugin.attach(session(), project(), agent.argument());
            }
        }
        getLog().info("Tests will write their counts to " + agent.counts().path());
    }

    /** Whether this goal has run in the other goal's module during this build. */
    static boolean ranBefore(PostageMojo other) {
        return other.context().containsKey(PREPARED);
    }
}
