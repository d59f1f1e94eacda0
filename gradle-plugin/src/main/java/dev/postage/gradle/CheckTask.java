package dev.postage.gradle;

import dev.postage.plugin.BuildServer;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import javax.inject.Inject;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.FileCollection;
import org.gradle.api.model.ObjectFactory;
import org.gradle.api.tasks.CacheableTask;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.OutputDirectory;
import org.gradle.api.tasks.PathSensitive;
import org.gradle.api.tasks.PathSensitivity;

/** Measures the scenarios of {@code postage.yaml} and fails when a message costs more than its limit. */
@CacheableTask
public abstract class CheckTask extends PostageTask {
    /** Called by Gradle. */
    public CheckTask() {}

    /** The folder that receives {@code scenarios.json}; emptied before each run. */
    @OutputDirectory
    public abstract DirectoryProperty getResults();

    /** The configuration file and the baselines, none of which has to exist. */
    @InputFiles
    @PathSensitive(PathSensitivity.RELATIVE)
    protected FileCollection getDefinitions() {
        return getObjects()
                .fileCollection()
                .from(
                        options().configFile(),
                        getObjects().fileTree().from(options().baselineFolder()));
    }

    /** The exact build of the JDK, since its own code is part of the cost. */
    @Input
    protected String getJavaRuntimeVersion() {
        return getJavaLauncher()
                .map(launcher -> launcher.getMetadata().getJavaRuntimeVersion())
                .getOrElse(Runtime.version().toString());
    }

    /** A check without a baseline or limit passes on a developer's machine, and a build server must not reuse that. */
    @Input
    protected boolean isBuildServer() {
        return BuildServer.variable(System.getenv()).isPresent();
    }

    /** Provided by Gradle. */
    @Inject
    @SuppressWarnings("JavaxInjectOnAbstractMethod") // Gradle implements the getter
    protected abstract ObjectFactory getObjects();

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        scenarios
                .check(
                        getResults().get().getAsFile().toPath(),
                        "gradle " + PostagePlugin.SAVE_BASELINE,
                        "gradle " + PostagePlugin.ACCEPT)
                .require();
    }

    /** Whether the declared inputs are all that the result depends on. Extra arguments may name other files or another JDK. */
    final boolean canReuseResult() {
        try {
            return getArguments().get().isEmpty()
                    && (!options().hasScenarios() || scenarios().areSelfContained());
        } catch (PostageException e) {
            // running the task reports the problem
            return false;
        }
    }
}
