package dev.postage.agent.boot;

/** Callbacks from {@link PostageRequests} to the rest of the agent. The thread is muted, and they throw nothing. */
public abstract class PostageRequestHooks {

    /** A hooked method of a framework is entered. The parameters are those of {@link PostageRequests#enters}. */
    protected abstract void enters(PostageThread state, int hook, String method, Object self, Object[] arguments);

    /** That method returns or throws. */
    protected abstract void leaves(PostageThread state, int hook, Object result, boolean thrown);

    /** The innermost hooked method has a message in hand. */
    protected abstract void takesMessage(PostageThread state, Object message);

    /** That method asks an iterator for more, or polls if the iterator is null. */
    protected abstract void advances(PostageThread state, Object iterator);

    /**
     * The thread works for a request until the method at its current {@link PostageThread#trackedCallDepth} ends.
     *
     * @param wholeThread whether the request has started this thread
     */
    protected abstract void resumes(PostageThread state, PostageRequest request, boolean wholeThread);

    /** That method ends. */
    protected abstract void pauses(PostageThread state);

    /** A method that could be a handler is entered outside any request. The parameters are those of {@link PostageHandlers#begins}. */
    protected abstract void entersHandler(
            PostageThread state, Object self, Object message, String method, boolean task, int classNumber, int number);

    /** Such a method is entered inside a request. The parameters are those of {@link PostageHandlers#dispatched}. */
    protected abstract void dispatched(
            PostageThread state, Object self, String method, String descriptor, int classNumber, int number);

    /** The handler with which the thread's innermost slice began returns or throws. */
    protected abstract void leavesHandler(PostageThread state, boolean thrown);
}
