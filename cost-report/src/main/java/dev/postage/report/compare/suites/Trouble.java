package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import java.io.IOException;

/**
 * Why the tests of a module cannot be compared.
 *
 * @param problem continues a sentence that starts with the module, such as "does not build: ..."
 * @param fails whether the build fails without the agent too
 */
record Trouble(String problem, boolean fails) {
    static final String UNCOUNTABLE = "has tests that ran but were not counted";

    /** @param withoutAgent whether a test JVM also breaks down when it is not counted */
    static Trouble of(BuildResult.Failure failure, boolean withoutAgent) {
        if (!failure.inTests()) {
            return new Trouble("does not build: " + failure.reason(), true);
        }
        return new Trouble(
                "has tests that " + (withoutAgent ? "do not finish: " : "finish only without the agent: ")
                        + failure.reason(),
                withoutAgent);
    }

    static Trouble ofCounts(IOException e) {
        return new Trouble("has counts that cannot be used: " + e.getMessage(), false);
    }

    /** Whether its tests pass, but the agent recognises none of them. */
    boolean isUncountable() {
        return problem.startsWith(UNCOUNTABLE);
    }

    String describe(String module, String commit) {
        return (module.isEmpty() ? "" : "the module " + module + " of ") + commit + " " + problem;
    }
}
