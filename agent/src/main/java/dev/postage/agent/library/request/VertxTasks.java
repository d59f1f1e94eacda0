package dev.postage.agent.library.request;

import java.util.List;

/** Blocking tasks and the listeners of futures belong to the request that adds them, whichever thread runs them. */
final class VertxTasks implements Framework {

    private static final String WORKER_TASK = "io/vertx/core/impl/WorkerTask";
    private static final String FUTURE = "io/vertx/core/impl/future/FutureBase";

    @Override
    public String name() {
        return "Vert.x";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                Callback.created(WORKER_TASK),
                Callback.runs(WORKER_TASK, "run"),
                new SharedQueue("io/vertx/core/impl/TaskQueue", "execute"),
                Callback.boundIn("io/vertx/core/impl/future/FutureImpl", "addListener(L")
                        .forArgument(0),
                Callback.runs(FUTURE, "emitSuccess(Ljava/lang/Object;L", "emitFailure(Ljava/lang/Throwable;L")
                        .forArgument(1),
                Callback.runs(FUTURE, "emitResult(Ljava/lang/Object;Ljava/lang/Throwable;L")
                        .forArgument(2),
                // a future with several listeners calls them directly
                Callback.runs(
                        "io/vertx/*",
                        "onSuccess(Ljava/lang/Object;)V",
                        "onFailure(Ljava/lang/Throwable;)V",
                        "complete(Ljava/lang/Object;Ljava/lang/Throwable;)V"));
    }
}
