package dev.postage.agent.library;

/** Recognises the interceptor of a mocking library that rewrites mocked methods in place. */
public interface InlineMocks {
    /** Whether the class with this internal name is the interceptor. */
    boolean isInterceptor(String className);

    /** Whether a method of the interceptor handles mocked calls. Its second parameter is the {@code Method} that was called. */
    boolean isHandler(String name, String descriptor);

    /** Whether the first parameter of the handler with this name is the mock. It is not for static methods. */
    boolean takesMock(String handler);

    /** Whether a call in a mocked method goes to a handler. */
    boolean callsHandler(String owner, String name, String descriptor);
}
