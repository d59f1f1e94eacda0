package dev.postage.maven;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import dev.postage.plugin.ScenarioSearch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.inject.Inject;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.ToolchainManager;

/** Writes a flame graph of one scenario in each module that has it, and fails if no module does. */
@Mojo(name = "flame", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
@Execute(phase = LifecyclePhase.PACKAGE)
public final class FlameMojo extends ScenarioMojo {
    /** The name of the scenario. */
    @Parameter(property = "postage.scenario", required = true)
    private String scenario;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private MojoExecution execution;

    /** Called by Maven. */
    @Inject
    public FlameMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        List<String> names = scenarios.flame(scenario, results(project()));
        long modules = session().getProjects().stream().filter(this::runsIn).count();
        new ScenarioSearch(scenario, modules, reported()).report(name(project()), names);
    }

    @Override
    void skipped() {
        reported().put(name(project()), List.of());
    }

    /**
     * Whether this goal runs in a module. A goal from the command line runs in every module, an execution from a POM
     * only in the modules that have it.
     */
    private boolean runsIn(MavenProject module) {
        Plugin plugin = module.getPlugin(execution.getPlugin().getKey());
        return execution.getSource() == MojoExecution.Source.CLI
                || (plugin != null && plugin.getExecutionsAsMap().containsKey(execution.getExecutionId()));
    }

    @SuppressWarnings("unchecked") // only this method uses the key
    private Map<String, List<String>> reported() {
        PluginDescriptor plugin = execution.getMojoDescriptor().getPluginDescriptor();
        return (Map<String, List<String>>) session()
                .getPluginContext(plugin, session().getTopLevelProject())
                .computeIfAbsent("scenarios of " + execution.getExecutionId(), key -> new ConcurrentHashMap<>());
    }
}
