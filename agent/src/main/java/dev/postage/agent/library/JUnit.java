package dev.postage.agent.library;

import java.util.List;

/**
 * JUnit 4 and later, and Postage's own annotation for it. The launcher's summary listener notes when a test run begins
 * and ends, which would make every test look as if it read the date.
 */
final class JUnit implements Library {
    static final String TESTABLE = "Lorg/junit/platform/commons/annotation/Testable;";
    static final String FACTORY = "Lorg/junit/jupiter/api/TestFactory;";

    @Override
    public String name() {
        return "JUnit";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of(
                TESTABLE,
                "Lorg/junit/jupiter/api/Test;",
                "Lorg/junit/jupiter/api/RepeatedTest;",
                "Lorg/junit/jupiter/api/TestTemplate;",
                "Lorg/junit/jupiter/params/ParameterizedTest;",
                "Lorg/junit/Test;",
                "Lorg/junit/experimental/theories/Theory;",
                "Ldev/postage/junit/MessageCost;");
    }

    @Override
    public List<ClassPattern> reporterClasses() {
        return List.of(new ClassPattern("org/junit/platform/launcher/listeners/*"));
    }

    @Override
    public List<TimeoutRead> timeoutReads() {
        return List.of(
                new TimeoutRead(new ClassPattern("org/junit/internal/runners/statements/FailOnTimeout"), "timeout"),
                new TimeoutRead(new ClassPattern("org/junit/jupiter/api/AssertTimeout*"), "toMillis"),
                new TimeoutRead(new ClassPattern("org/junit/jupiter/api/timeout/PreemptiveTimeoutUtils"), "toMillis"),
                new TimeoutRead(new ClassPattern("org/junit/jupiter/engine/extension/TimeoutDuration"), "value"));
    }

    @Override
    public boolean isFailedAssumption(String exception) {
        return exception.equals("org.opentest4j.TestAbortedException")
                || exception.equals("org.junit.internal.AssumptionViolatedException");
    }
}
