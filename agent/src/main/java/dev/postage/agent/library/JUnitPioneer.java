package dev.postage.agent.library;

import java.util.List;

/** The kinds of tests that JUnit Pioneer adds to JUnit. */
final class JUnitPioneer implements Library {

    @Override
    public String name() {
        return "JUnit Pioneer";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of("Lorg/junitpioneer/jupiter/RetryingTest;", "Lorg/junitpioneer/jupiter/cartesian/CartesianTest;");
    }
}
