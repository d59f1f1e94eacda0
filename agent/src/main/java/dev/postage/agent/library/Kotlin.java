package dev.postage.agent.library;

import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Kotlin's coroutines, and the function names that its compiler mangles. Classes are matched by the end of their names,
 * because the standard library may have been relocated.
 */
final class Kotlin implements Library, CoroutineRuntime {
    static final String BODY = "invokeSuspend";
    static final String BODY_DESCRIPTOR = "(Ljava/lang/Object;)Ljava/lang/Object;";

    private static final String BASE_CONTINUATION = "*kotlin/coroutines/jvm/internal/BaseContinuationImpl";
    private static final String SCHEDULER = "kotlinx/coroutines/scheduling/CoroutineScheduler";
    private static final String RESUME = "resumeWith";
    private static final String DISPATCH = "dispatch";
    private static final String CREATE_TASK = "createTask";
    private static final String NOT_FOLLOWED = "coroutines are not followed after they suspend";
    private static final String WRONG_HANDOVERS =
            "coroutines that move to other threads may be missed or taken for tasks";

    @Override
    public String name() {
        return "Kotlin";
    }

    @Override
    public List<RequiredMethod> requiredMethods() {
        return List.of(
                new RequiredMethod(BASE_CONTINUATION, BODY, NOT_FOLLOWED),
                new RequiredMethod(BASE_CONTINUATION, RESUME, NOT_FOLLOWED),
                new RequiredMethod("*kotlinx/coroutines/CoroutineDispatcher", DISPATCH, WRONG_HANDOVERS),
                new RequiredMethod("*" + SCHEDULER, CREATE_TASK, WRONG_HANDOVERS));
    }

    @Override
    public Map<String, String> sourceNames(ClassReader classFile) {
        return KotlinMetadata.functionNames(classFile);
    }

    @Override
    public boolean isDefaultMethodHelper(String helper, String method) {
        return helper.equals("access$" + method + "$jd");
    }

    /** The state machines of {@code sequence} have other superclasses. Whoever iterates runs them, like any iterator. */
    @Override
    public boolean isContinuation(String superName) {
        return superName != null
                && (superName.endsWith("kotlin/coroutines/jvm/internal/ContinuationImpl")
                        || superName.endsWith("kotlin/coroutines/jvm/internal/SuspendLambda"));
    }

    @Override
    public boolean resumesByCalling(String superName) {
        return superName.contains("kotlin/coroutines/jvm/internal/") && superName.endsWith("ContinuationImpl");
    }

    @Override
    public boolean isMovedBody(String name, String function) {
        return name.equals(function + "$suspendImpl");
    }

    @Override
    public boolean isBody(String name, String descriptor) {
        return name.equals(BODY) && descriptor.equals(BODY_DESCRIPTOR);
    }

    @Override
    public boolean takesResult(String name, String descriptor) {
        return name.equals(RESUME) && descriptor.equals("(Ljava/lang/Object;)V");
    }

    @Override
    public boolean isSuspendFunction(String descriptor) {
        return descriptor.endsWith("kotlin/coroutines/Continuation;)Ljava/lang/Object;");
    }

    @Override
    public boolean dispatches(String name, String descriptor) {
        return (name.equals(DISPATCH) || name.equals("dispatchYield"))
                && descriptor.endsWith("kotlin/coroutines/CoroutineContext;Ljava/lang/Runnable;)V");
    }

    @Override
    public boolean wrapsTask(String owner, String name) {
        return name.equals(CREATE_TASK) && owner.endsWith(SCHEDULER);
    }

    @Override
    public boolean isRuntimeClass(String className) {
        return className.contains("kotlinx/coroutines/");
    }

    @Override
    public boolean isSuspendMarker(Object result) {
        return result.getClass().getName().endsWith("CoroutineSingletons");
    }

    @Override
    public boolean isFailure(Object result) {
        return result.getClass().getName().endsWith("kotlin.Result$Failure");
    }
}
