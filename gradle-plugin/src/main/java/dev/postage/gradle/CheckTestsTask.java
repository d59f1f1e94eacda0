package dev.postage.gradle;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.SuiteCommands;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.UntrackedTask;

/** Fails when the project's tests cost more than their baseline or a limit allows. */
@UntrackedTask(because = "Its result depends on which test tasks this build has skipped")
public abstract class CheckTestsTask extends SuiteTask {
    /** Called by Gradle. */
    public CheckTestsTask() {}

    /** The folder that receives the result as JSON; emptied before each run. */
    @Internal
    public abstract DirectoryProperty getResults();

    @Override
    void run(SuiteCommands suite) throws PostageException {
        suite.check(getResults().get().getAsFile().toPath(), "gradle " + SuiteTasks.SAVE_BASELINE)
                .require();
    }
}
