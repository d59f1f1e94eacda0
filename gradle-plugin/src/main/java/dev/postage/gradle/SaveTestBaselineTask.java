package dev.postage.gradle;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.SuiteCommands;
import org.gradle.api.tasks.UntrackedTask;

/** Saves the costs of the project's tests as the baseline for {@link CheckTestsTask}. Tests that did not run keep their entries. */
@UntrackedTask(because = "It writes source files, and only runs on request")
public abstract class SaveTestBaselineTask extends SuiteTask {
    /** Called by Gradle. */
    public SaveTestBaselineTask() {}

    @Override
    void run(SuiteCommands suite) throws PostageException {
        suite.saveBaseline();
    }
}
