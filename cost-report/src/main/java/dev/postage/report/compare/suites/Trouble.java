package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import java.io.IOException;

/**
 * Why the tests of a module cannot be compared.
 *
 * @param problem continues a sentence that starts with the module, such as "does not build: ..."
 */
record Trouble(Kind kind, String problem) {
    enum Kind {
        /** The build fails without the agent too. */
        FAILS,
        /** The module's tests pass, but the agent recognises none of them. */
        UNCOUNTABLE,
        OTHER
    }

    /** @param withoutAgent whether a test JVM also breaks down when it is not counted */
    static Trouble of(BuildResult.Failure failure, boolean withoutAgent) {
        if (!failure.inTests()) {
            return new Trouble(Kind.FAILS, "does not build: " + failure.reason());
        }
        return withoutAgent
                ? new Trouble(Kind.FAILS, "has tests that do not finish: " + failure.reason())
                : new Trouble(Kind.OTHER, "has tests that finish only without the agent: " + failure.reason());
    }

    static Trouble ofCounts(IOException e) {
        return new Trouble(Kind.OTHER, "has counts that cannot be used: " + e.getMessage());
    }

    boolean fails() {
        return kind == Kind.FAILS;
    }

    String describe(String module, String commit) {
        return (module.isEmpty() ? "" : "the module " + module + " of ") + commit + " " + problem;
    }
}
