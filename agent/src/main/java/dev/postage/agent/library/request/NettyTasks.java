package dev.postage.agent.library.request;

import java.util.List;
import java.util.Set;

/** Netty's threads serve everyone, and a scheduled task belongs to the request that scheduled it. Many libraries bundle a relocated copy. */
final class NettyTasks implements Framework {

    private static final String TASK = "*netty/util/concurrent/ScheduledFutureTask";
    private static final String TIMEOUT = "*netty/util/HashedWheelTimer$HashedWheelTimeout";

    @Override
    public String name() {
        return "Netty";
    }

    @Override
    public List<Hook> hooks() {
        return Hook.allRequired(
                // the event loops of all transports call this as they start
                new Hook(
                        "*netty/util/concurrent/SingleThreadEventExecutor",
                        "updateLastExecutionTime",
                        Hook.Role.EVENT_LOOP),
                new Hook("*netty/util/concurrent/GlobalEventExecutor$TaskRunner", "run", Hook.Role.EVENT_LOOP),
                new Hook("*netty/util/HashedWheelTimer$Worker", "run", Hook.Role.EVENT_LOOP),
                new Schedules(false),
                new Schedules(true),
                Callback.runs(TASK, "run"),
                Callback.created(TIMEOUT),
                Callback.runs(TIMEOUT, "expire"));
    }

    /** A periodic task that outlives its request is housekeeping. */
    private static final class Schedules extends Hook {
        private final boolean periodic;

        Schedules(boolean periodic) {
            super(TASK, "<init>", periodic ? Role.CREATES_CALLBACK_UNTIL_FINISHED : Role.CREATES_CALLBACK);
            this.periodic = periodic;
        }

        @Override
        public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
            return name.equals(method) && descriptor.endsWith("JJ)V") == periodic;
        }
    }
}
