package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageInside;
import dev.postage.agent.boot.PostageTasks;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;

/** Lets the tasks of {@code inside} methods finish before a snapshot, as the program may not wait for them. */
public final class TaskWait {
    private static final long LONGEST_WAIT_NS = 3_000_000_000L;

    /** If no task runs for this long, the rest are taken to be cancelled, delayed or waiting for the program. */
    private static final int QUIET_MS = 20;

    /** Whether a task has outlasted a wait. It may never end, so there are no further waits. */
    private static boolean gaveUp;

    private TaskWait() {}

    /** The caller must be muted. */
    public static void await() {
        if (!PostageInside.watchesOthers || !PostageTasks.followedAny) {
            return;
        }
        long deadline = System.nanoTime() + LONGEST_WAIT_NS;
        int quietMs = 0;
        try {
            while (!gaveUp && quietMs < QUIET_MS && (PostageTasks.pending() > 0 || anyInTask(false))) {
                int pending = PostageTasks.pending();
                Thread.sleep(1);
                quietMs = anyInTask(true) || pending != PostageTasks.pending() ? 0 : quietMs + 1;
                gaveUp = System.nanoTime() - deadline > 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean anyInTask(boolean onlyRunnable) {
        for (PostageThread state : PostageThreads.all()) {
            boolean inTask = state.taskDepth > 0 && state.thread != Thread.currentThread();
            if (inTask && (!onlyRunnable || state.thread.getState() == Thread.State.RUNNABLE)) {
                return true;
            }
        }
        return false;
    }
}
