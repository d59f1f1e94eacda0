package dev.postage.agent.boot;

/**
 * A call path that spans threads: a position in a slice, and where that slice's task was handed over. The paths of a task start at
 * the root, so without this, a write on an event loop would not lead back to the line that asked for it.
 */
final class PostageOrigin {
    /** Tasks may hand each other over for ever. */
    private static final int MOST_HANDOVERS = 4;

    /** How many of a request's latest handovers are remembered. */
    private static final int REMEMBERED = 64;

    private final PostageTreeNode path;

    /** Null if the slice is not a task, or if its origin has been forgotten. */
    private final PostageOrigin earlier;

    private final int handovers;

    /** The task that was handed over here, until it begins. */
    private Object task;

    private PostageOrigin(PostageTreeNode path, PostageOrigin earlier) {
        this.path = path;
        this.earlier = earlier == null || earlier.handovers == MOST_HANDOVERS ? null : earlier;
        this.handovers = this.earlier == null ? 0 : this.earlier.handovers + 1;
    }

    /** The position of a thread that works for a request; null unless call paths are recorded. */
    static PostageOrigin of(PostageThread state) {
        return state.pathTracker == null
                ? null
                : new PostageOrigin(state.pathTracker.current, state.requestSlice.origin);
    }

    /** The current thread hands a task over. It must be muted. */
    static void hands(PostageThread state, Object task) {
        PostageRequest request = state.pathTracker == null ? null : state.request();
        if (request != null) {
            PostageOrigin origin = of(state);
            origin.task = task;
            synchronized (request.message) {
                request.origins = request.origins == null ? new PostageOrigin[REMEMBERED] : request.origins;
                request.origins[request.nextOrigin] = origin;
                request.nextOrigin = (request.nextOrigin + 1) % REMEMBERED;
            }
        }
    }

    /** The current thread begins a task. */
    static void begins(PostageThread state, Object task) {
        PostageRequest request = state.pathTracker == null ? null : state.request();
        if (request != null && state.requestSlice.callDepth == state.trackedCallDepth) {
            state.requestSlice.origin = take(request, task);
        }
    }

    /** Where a request has handed over a task that is now beginning; null if that is unknown. */
    static PostageOrigin take(PostageRequest request, Object task) {
        synchronized (request.message) {
            for (int i = 0; request.origins != null && i < REMEMBERED; i++) {
                PostageOrigin origin = request.origins[(request.nextOrigin + i) % REMEMBERED];
                if (origin != null && origin.task == task) {
                    origin.task = null;
                    return origin;
                }
            }
            return null;
        }
    }

    /** Moves a thread along the whole path, without counting anything. */
    void enter(PostagePathTracker paths) {
        if (earlier != null) {
            earlier.enter(paths);
        }
        PostageTreeNode[] methods = new PostageTreeNode[path.depth];
        for (PostageTreeNode node = path; node.caller != null; node = node.caller) {
            methods[node.depth - 1] = node;
        }
        for (PostageTreeNode node : methods) {
            if (node.classNumber == PostageTree.LIMIT_REACHED) {
                return;
            }
            paths.current = paths.callee(node.classNumber, node.method, node.counts.length - 1);
        }
    }
}
