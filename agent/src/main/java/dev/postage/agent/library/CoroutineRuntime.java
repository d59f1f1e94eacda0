package dev.postage.agent.library;

/** Recognises the parts of a coroutine implementation in which each suspend function is compiled to a state machine. */
public interface CoroutineRuntime {
    /** Whether a class with this superclass is a state machine; the name is null for {@code Object} itself. */
    boolean isContinuation(String superName);

    /** Whether a class with this superclass is a state machine that resumes its suspend function by calling it again. */
    boolean resumesByCalling(String superName);

    /** Whether the compiler has moved the body of an overridable suspend function into the static method of this name. */
    boolean isMovedBody(String name, String function);

    /** Whether this method of a state machine runs its code up to the next suspension. */
    boolean isBody(String name, String descriptor);

    /** Whether an instance method may be the one that passes a continuation the result it is waiting for. */
    boolean takesResult(String name, String descriptor);

    /** Whether the method's last parameter is the continuation of its caller. */
    boolean isSuspendFunction(String descriptor);

    /** Whether a call passes a coroutine, its last argument, to a dispatcher. */
    boolean dispatches(String name, String descriptor);

    /** Whether a call wraps a task that is already being handed over. */
    boolean wrapsTask(String owner, String name);

    /** Whether the class with this internal name belongs to the dispatchers' own implementation. */
    boolean isRuntimeClass(String className);

    /** Whether a suspend function's return value, which is not null, means that it has suspended. */
    boolean isSuspendMarker(Object result);

    /** Whether a continuation's result, which is not null, stands for an exception. */
    boolean isFailure(Object result);
}
