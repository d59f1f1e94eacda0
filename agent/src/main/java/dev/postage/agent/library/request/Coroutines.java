package dev.postage.agent.library.request;

import dev.postage.agent.library.Libraries;
import java.util.List;

/** A continuation belongs to the request that created it, whichever thread resumes it. */
final class Coroutines implements Framework {

    @Override
    public String name() {
        return "Kotlin";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new OfContinuation("<init>", Hook.Role.CREATES_CALLBACK),
                new OfContinuation("invokeSuspend", Hook.Role.RUNS_CALLBACK),
                new Hook("*kotlinx/coroutines/DefaultExecutor", "run", Hook.Role.EVENT_LOOP),
                new Hook(
                        "*kotlinx/coroutines/scheduling/CoroutineScheduler$Worker", "runWorker", Hook.Role.EVENT_LOOP));
    }

    private static final class OfContinuation extends Hook {

        OfContinuation(String method, Role role) {
            super("*", method, role);
        }

        @Override
        public boolean appliesTo(String className, String superName) {
            return Libraries.COROUTINES.isContinuation(superName);
        }
    }
}
