package dev.postage.gradle;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import org.gradle.api.tasks.UntrackedTask;

/** Measures the scenarios of {@code postage.yaml} and records the growth that fails {@link CheckTask} as intended. */
@UntrackedTask(because = "It writes source files, and only runs on request")
public abstract class AcceptTask extends PostageTask {
    /** Called by Gradle. */
    public AcceptTask() {}

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        scenarios.accept();
    }
}
