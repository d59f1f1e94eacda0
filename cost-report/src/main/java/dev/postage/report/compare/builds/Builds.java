package dev.postage.report.compare.builds;

import dev.postage.report.compare.git.Commit;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.List;

/** Builds commits and runs their tests. The files that a result names are valid until another commit is asked for. */
public interface Builds {
    /**
     * Builds a commit as far as necessary, and runs tests.
     *
     * @param why for the user, as in {@code to confirm a higher cost}; short, because a terminal cuts off the line
     * @throws LaunchException if it cannot be checked out, or its build cannot be started
     */
    BuildResult run(String why, Commit commit, TestSelection tests)
            throws LaunchException, IOException, InterruptedException;

    /**
     * Compiles a commit unless its tests have run. Their caller reports the modules that failed then.
     *
     * @return the modules in the user's folder that were built
     * @throws LaunchException if it has to be compiled, and does not build
     */
    List<BuiltModule> build(Commit commit) throws LaunchException, IOException, InterruptedException;

    /** Whether a commit has been built or restored. */
    boolean isBuilt(Commit commit);

    /**
     * Makes a built copy of one commit that has the compiled tests and the test data of another. It is never compiled
     * again, so the caller may edit its class files.
     *
     * @throws LaunchException if the other commit has to be compiled, and does not build
     */
    Commit withTestsOf(Commit other, Commit commit) throws LaunchException, IOException, InterruptedException;

    /** Creates an error that also says how the run differed from the user's build, and where its log is. */
    LaunchException failure(String reason, BuildResult result);
}
