package dev.postage.agent.library.request;

import java.util.List;

/**
 * A signal belongs to the request that subscribed, whichever thread emits it. Operators pass signals on directly or through an executor, so
 * only the first subscriber after an asynchronous source needs an owner.
 */
final class Reactor implements Framework {

    private static final String CORE = "reactor/core/publisher/";
    private static final String VIRTUAL_TASK =
            "reactor/core/scheduler/BoundedElasticThreadPerTaskScheduler$SchedulerTask";

    /** Parts of the names of Reactor's own sources that others feed or share. */
    private static final String[] ASYNCHRONOUS = {
        "Sink", "Processor", "Create", "Cache", "FluxPublish", "FluxReplay", "FluxInterval", "Source", "FromPublisher"
    };

    @Override
    public String name() {
        return "Reactor";
    }

    @Override
    public List<Hook> hooks() {
        return Hook.allRequired(
                // these have no code, but the hooks on their implementations depend on them
                new Hook("reactor/core/CorePublisher", "subscribe(Lreactor/core/CoreSubscriber;)"),
                new Hook(CORE + "OptimizableOperator", "subscribeOrReturn(Lreactor/core/CoreSubscriber;)"),
                new Subscribes(true).forArgument(0),
                new Subscribes(false).forArgument(0),
                Callback.runs("*reactor/*", "onNext", "onError", "onComplete"),
                // each of these is started by the one before it in the queue
                Callback.created(VIRTUAL_TASK),
                Callback.runs(VIRTUAL_TASK, "run"));
    }

    /** A stream that outlives its request, such as the input of a pooled connection, serves others. A single value is still the request's. */
    private static final class Subscribes extends Callback {
        private final boolean singleValue;

        Subscribes(boolean singleValue) {
            super(
                    "*",
                    singleValue ? Role.CREATES_CALLBACK : Role.CREATES_CALLBACK_UNTIL_FINISHED,
                    "subscribe(Lreactor/core/CoreSubscriber;)",
                    "subscribeOrReturn(Lreactor/core/CoreSubscriber;)",
                    "subscribe(Lorg/reactivestreams/Subscriber;)");
            this.singleValue = singleValue;
        }

        @Override
        public boolean appliesTo(String className, String superName) {
            return superName != null
                    && !Hooks.isJdk(className)
                    && mayBeAsynchronous(className)
                    && singleValue == (superName.contains("Mono") || superName.endsWith("/SinkEmptyMulticast"));
        }

        private static boolean mayBeAsynchronous(String className) {
            if (!className.startsWith(CORE)) {
                return true;
            }
            for (String part : ASYNCHRONOUS) {
                if (className.contains(part)) {
                    return true;
                }
            }
            return false;
        }
    }
}
