package dev.postage.agent.library;

/**
 * A test that is a lambda.
 *
 * @param className the binary name of the class that declares it
 * @param path the names of its containers followed by its own
 * @param method the name of the lambda's method that holds the test's code
 * @param descriptor that method's descriptor
 */
public record LambdaTest(String className, String path, String method, String descriptor) {}
