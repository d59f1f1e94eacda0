package dev.postage.gradle;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import org.gradle.api.tasks.UntrackedTask;

/** Measures the scenarios of {@code postage.yaml} and saves their costs as the baseline for {@link CheckTask}. */
@UntrackedTask(because = "It writes source files, and only runs on request")
public abstract class SaveBaselineTask extends PostageTask {
    /** Called by Gradle. */
    public SaveBaselineTask() {}

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        scenarios.saveBaseline();
    }
}
