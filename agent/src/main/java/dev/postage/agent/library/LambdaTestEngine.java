package dev.postage.agent.library;

import java.util.Optional;

/**
 * Recognises the tests of a framework in which they are suspend lambdas, with no name or annotation of their own. Such a
 * test begins where the engine fetches the body of a test case and invokes it.
 */
public interface LambdaTestEngine {
    /** Whether the class with this internal name is where the engine invokes test bodies. */
    boolean isExecutor(String className);

    /** Whether a call takes a test case, its only operand, and returns its body. */
    boolean fetchesBody(String owner, String name);

    /** Whether a call of a method of this class invokes the body that was just fetched. */
    boolean invokesBody(String owner);

    /** Whether constructing an instance of the class with this internal name registers a nested test. */
    boolean isNestedTest(String className);

    /** Whether the class with this internal name is one that the user's test classes extend. */
    boolean isSpecStyle(String className);

    /** Whether the class is the framework's rather than the user's. */
    boolean isFrameworkClass(Class<?> type);

    /**
     * Names a test case; empty if it only calls an annotated method, which is counted as a test itself.
     *
     * @throws IllegalStateException if this version of the framework is not supported
     */
    Optional<LambdaTest> describe(Object testCase);
}
