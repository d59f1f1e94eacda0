package dev.postage.agent.library.request;

import java.util.List;

/**
 * A coroutine belongs to the request that started it, whichever thread resumes it. Kotlin intercepts a continuation only when it starts or
 * suspends, so suspend functions that return at once need no owner.
 */
final class Coroutines implements Framework {

    @Override
    public String name() {
        return "Kotlin";
    }

    @Override
    public List<Hook> hooks() {
        return Hook.allRequired(
                Callback.boundIn("*kotlin/coroutines/jvm/internal/ContinuationImpl", "intercepted"),
                Callback.runs("*kotlin/coroutines/jvm/internal/BaseContinuationImpl", "resumeWith"),
                new Hook("*kotlinx/coroutines/DefaultExecutor", "run", Hook.Role.EVENT_LOOP),
                new Hook(
                        "*kotlinx/coroutines/scheduling/CoroutineScheduler$Worker", "runWorker", Hook.Role.EVENT_LOOP));
    }
}
