package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostageRequests;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.library.request.Call;
import dev.postage.agent.library.request.Delivery;
import dev.postage.agent.library.request.Request;

/** A running call of a hooked method, with the state that its thread has to restore afterwards. */
final class HookedCall implements Call {

    final int hook;
    final HookedCall around;
    final int callDepth;
    final Object[] arguments;
    Object result;
    boolean threw;

    /** The thread's innermost invocation before the hook ran. */
    PostageExecution execution;

    /** In a method that handles polled messages: whether it has one, the iterator that gave it, and the last iterator that was asked. */
    boolean hasMessage;

    Object source;
    Object lastIterator;

    Request entered = Request.NONE;

    private Request lastBegun = Request.NONE;
    private Delivery announced;

    private final RequestCosts costs;
    private final PostageThread state;
    private final String method;
    private final Object self;

    HookedCall(RequestCosts costs, PostageThread state, int hook, String method, Object self, Object[] arguments) {
        this.costs = costs;
        this.state = state;
        this.hook = hook;
        this.method = method;
        this.self = self;
        this.arguments = arguments;
        this.around = (HookedCall) state.hookedCall;
        this.callDepth = state.trackedCallDepth;
        this.announced = around == null ? null : around.announced;
    }

    /** Tells the thread's running calls that a request has begun inside them. */
    static void begun(PostageThread state, TrackedRequest request) {
        for (HookedCall call = (HookedCall) state.hookedCall; call != null; call = call.around) {
            call.lastBegun = request;
        }
        // a guessed handler in there is a converter or the like
        boolean listener = !request.guessed && state.request() == null;
        if (listener && state.hookedCall instanceof HookedCall call && call.announced != null) {
            call.announced.assignTo(request);
        }
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public Object self() {
        return self;
    }

    @Override
    public Object argument(int index) {
        return arguments[index];
    }

    @Override
    public Object result() {
        return result;
    }

    @Override
    public boolean threw() {
        return threw;
    }

    @Override
    public Request current() {
        return state.request() instanceof TrackedRequest request && !request.guessed ? request : Request.NONE;
    }

    @Override
    public Request entered() {
        return entered;
    }

    @Override
    public Request previous() {
        return around == null ? Request.NONE : around.lastBegun;
    }

    @Override
    public Request ownerOf(Object object) {
        return object != null && PostageRequests.owners.find(object) instanceof TrackedRequest request
                ? request
                : Request.NONE;
    }

    @Override
    public boolean isDirect() {
        return execution instanceof PostageSlice slice ? slice.initial : execution != null;
    }

    @Override
    public void announce(Delivery delivery) {
        announced = delivery;
    }

    @Override
    public Delivery announced() {
        return announced;
    }

    @Override
    public Request begin(Request.Kind kind) {
        entered = costs.begin(state, ServiceCounts.Kind.valueOf(kind.name()), null);
        return entered;
    }

    @Override
    public void detach() {
        if (state.request() != null) {
            costs.resume(state, state.request()).disowned = true;
        }
    }

    @Override
    public void resume(Request request) {
        entered = request;
        if (request instanceof TrackedRequest tracked && tracked != state.request()) {
            costs.resume(state, tracked);
        }
    }

    @Override
    public void discard(Object task) {
        PostageRequests.forget(state, task);
    }
}
