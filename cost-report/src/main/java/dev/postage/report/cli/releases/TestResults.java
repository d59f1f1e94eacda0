package dev.postage.report.cli.releases;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a build reported about the tests that it ran.
 *
 * @param outcomes one for each invocation of a test, and for each class that failed or was skipped as a whole
 * @param breakdown why the build may not have run all tests, such as a crashed JVM; empty if it ran to its end
 */
public record TestResults(List<Outcome> outcomes, Optional<String> breakdown) {

    public TestResults {
        outcomes = List.copyOf(outcomes);
    }

    /** How a test ended. Disabled and aborted tests are skipped. */
    public enum Status {
        PASSED,
        FAILED,
        SKIPPED
    }

    /**
     * One test's result.
     *
     * @param module the folder of its module
     * @param className binary name of its class
     * @param name starts with the method's name, such as {@code adds(int)[2]}; anything else for a whole class
     * @param message why it failed or was skipped; may be empty
     */
    public record Outcome(Path module, String className, String name, Status status, String message) {}
}
