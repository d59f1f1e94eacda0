package dev.postage.gradle;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import dev.postage.plugin.ScenarioSearch;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.gradle.api.InvalidUserDataException;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Writes a flame graph of one scenario if this project has it, and fails if no project of the build does. */
@UntrackedTask(because = "It only runs on request")
public abstract class FlameTask extends PostageTask {
    private Provider<? extends Supplier<Map<String, List<String>>>> registry;

    /** Called by Gradle. */
    public FlameTask() {}

    /** The name of the scenario. */
    @Internal
    @Option(option = "scenario", description = "The name of the scenario in postage.yaml.")
    public abstract Property<String> getScenario();

    /** The folder that receives the page. */
    @Internal
    public abstract DirectoryProperty getResults();

    /** How many projects of this build look for the scenario. */
    @Internal
    protected abstract Property<Long> getProjects();

    final void useRegistry(Provider<? extends Supplier<Map<String, List<String>>>> registry) {
        this.registry = registry;
    }

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        if (!getScenario().isPresent()) {
            throw new InvalidUserDataException("Name a scenario: gradle " + getName() + " --scenario NAME");
        }
        String scenario = getScenario().get();
        List<String> names =
                scenarios.flame(scenario, getResults().get().getAsFile().toPath());
        String project = getPath().substring(0, Math.max(1, getPath().lastIndexOf(':')));
        new ScenarioSearch(scenario, getProjects().get(), registry.get().get()).report(project, names);
    }
}
