package dev.postage.agent.library.request;

import java.util.List;

/** The stages of a {@code CompletableFuture} belong to the request that adds them, whichever thread completes it. */
final class JdkConcurrency implements Framework {

    @Override
    public String name() {
        return "the JDK";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new Hook("java/util/concurrent/CompletableFuture$Completion", "<init>", Hook.Role.CREATES_CALLBACK),
                new Hook("java/util/concurrent/CompletableFuture$Uni*", "tryFire", Hook.Role.RUNS_CALLBACK),
                new Hook("java/util/concurrent/CompletableFuture$Bi*", "tryFire", Hook.Role.RUNS_CALLBACK),
                new Hook("java/util/concurrent/CompletableFuture$Or*", "tryFire", Hook.Role.RUNS_CALLBACK),
                new Discard(),
                new Hook("java/util/concurrent/ThreadPoolExecutor", "runWorker", Hook.Role.EVENT_LOOP),
                new Hook("java/util/concurrent/ForkJoinPool", "runWorker", Hook.Role.EVENT_LOOP),
                new Hook("java/util/concurrent/DelayScheduler", "loop", Hook.Role.EVENT_LOOP),
                new Hook("java/util/TimerThread", "mainLoop", Hook.Role.EVENT_LOOP),
                // the JDK's own threads, such as the one that the first virtual thread starts
                new Hook("jdk/internal/misc/InnocuousThread", "run", Hook.Role.EVENT_LOOP),
                new Hook("sun/net/www/http/KeepAliveCache", "run", Hook.Role.EVENT_LOOP),
                new Hook("sun/nio/ch/SelectorImpl", "lockAndDoSelect", Hook.Role.EVENT_LOOP));
    }

    private static final class Discard extends Hook {
        Discard() {
            super("java/util/concurrent/ThreadPoolExecutor$DiscardPolicy", "rejectedExecution");
        }

        @Override
        public void enter(Call call) {
            call.discard(call.argument(0));
        }
    }
}
