package dev.postage.agent.library;

import java.util.List;
import java.util.Optional;

/** Kotest 5 and 6, whose engine runs a test by calling {@code testCase.test(scope)}. */
final class Kotest implements Library, LambdaTestEngine {
    private static final String TEST_CASE = "io/kotest/core/test/TestCase";
    private static final String GET_BODY = "getTest";
    private static final String NOT_COUNTED = "its tests are not counted";

    @Override
    public String name() {
        return "Kotest";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of("Lio/kotest/core/spec/style/AnnotationSpec$Test;");
    }

    @Override
    public List<RequiredMethod> requiredMethods() {
        return List.of(
                new RequiredMethod(TEST_CASE, GET_BODY, NOT_COUNTED),
                new RequiredMethod(TEST_CASE, "getSpec", NOT_COUNTED),
                new RequiredMethod(TEST_CASE, "getParent", NOT_COUNTED),
                new RequiredMethod(TEST_CASE, "getName", NOT_COUNTED));
    }

    @Override
    public boolean isExecutor(String className) {
        return className.startsWith("io/kotest/engine/test/TestCaseExecutor");
    }

    @Override
    public boolean fetchesBody(String owner, String name) {
        return owner.equals(TEST_CASE) && name.equals(GET_BODY);
    }

    @Override
    public boolean invokesBody(String owner) {
        return owner.equals("kotlin/jvm/functions/Function2");
    }

    @Override
    public boolean isNestedTest(String className) {
        return className.equals("io/kotest/core/test/NestedTest");
    }

    @Override
    public boolean isSpecStyle(String className) {
        return className.startsWith("io/kotest/core/spec/style/") && className.endsWith("Spec");
    }

    @Override
    public boolean isFrameworkClass(Class<?> type) {
        return type.getName().startsWith("io.kotest.");
    }

    @Override
    public Optional<LambdaTest> describe(Object testCase) {
        KotestCase test = new KotestCase(testCase);
        return test.callsAnnotatedMethod()
                ? Optional.empty()
                : Optional.of(new LambdaTest(test.spec(), test.path(), Kotlin.BODY, Kotlin.BODY_DESCRIPTOR));
    }
}
