package dev.postage.agent.library.request;

import java.util.List;

/** An item belongs to the request that subscribed, whichever thread emits it. The rules are those of {@link Reactor}. */
final class Mutiny implements Framework {

    private static final String OPERATORS = "io/smallrye/mutiny/operators/";
    private static final String SUBSCRIPTION = "io/smallrye/mutiny/subscription/";
    private static final String TO_UNI = "subscribe(Lio/smallrye/mutiny/subscription/UniSubscriber;)";

    @Override
    public String name() {
        return "Mutiny";
    }

    @Override
    public List<Hook> hooks() {
        return Hook.allRequired(
                // these have no code, but the hooks on their implementations depend on them
                new Hook(SUBSCRIPTION + "UniSubscriber", "onItem(L"),
                new Hook(SUBSCRIPTION + "UniSubscriber", "onFailure(Ljava/lang/Throwable;)"),
                new Hook(SUBSCRIPTION + "MultiSubscriber", "onItem(L"),
                new Hook(SUBSCRIPTION + "MultiSubscriber", "onCompletion()V"),
                Callback.boundIn(OPERATORS + "uni/builders/UniCreateWithEmitter", TO_UNI)
                        .forArgument(0),
                Callback.boundIn(OPERATORS + "uni/builders/UniCreateFromPublisher", TO_UNI)
                        .forArgument(0),
                Callback.boundIn(OPERATORS + "uni/UniMemoizeOp", TO_UNI).forArgument(0),
                Callback.boundIn("io/smallrye/mutiny/vertx/AsyncResultUni", TO_UNI)
                        .forArgument(0),
                new Callback(
                                "io/smallrye/mutiny/*",
                                Hook.Role.CREATES_CALLBACK_UNTIL_FINISHED,
                                "subscribe(Lio/smallrye/mutiny/subscription/MultiSubscriber;)")
                        .forArgument(0),
                Callback.runs(
                        "io/smallrye/mutiny/*", "onItem(L", "onFailure(Ljava/lang/Throwable;)", "onCompletion()V"));
    }
}
