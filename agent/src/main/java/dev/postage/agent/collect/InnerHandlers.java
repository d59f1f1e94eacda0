package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageHandler;
import dev.postage.agent.boot.PostageHandlers;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.library.handler.Dispatch;
import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.library.handler.WatchedCode;
import dev.postage.agent.sites.SiteRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds and names the handlers that requests enter. Thread-safe; callers must be muted. */
public final class InnerHandlers {

    private final WatchedCode code;
    private final SiteRegistry registry;
    private final ClassOrigins origins;

    /** A method is examined once for each position, because one handler may also call another as a helper. */
    private static final class Candidate extends PostageHandler {
        /** By the class of the receiver, because subclasses may share the method. */
        private final Map<String, String> names = new ConcurrentHashMap<>();

        private volatile int acceptedAt;

        Candidate() {
            super(false);
        }

        synchronized void decide(int position, boolean handler) {
            acceptedAt |= handler ? position : 0;
            rejectedAt |= handler ? 0 : position;
        }
    }

    public InnerHandlers(WatchedCode code, SiteRegistry registry, ClassOrigins origins) {
        this.code = code;
        this.registry = registry;
        this.origins = origins;
    }

    /** The parameters are those of {@link PostageHandlers#dispatched}. */
    void enters(PostageThread state, Object self, String method, String descriptor, int classNumber, int number) {
        TrackedRequest request = (TrackedRequest) state.request();
        PostageHandler known = PostageHandlers.find(classNumber, number);
        Candidate candidate =
                (Candidate) (known == null ? HandlerRows.add(classNumber, number, new Candidate()) : known);
        int position = 1 << request.handlersEntered;
        if ((candidate.acceptedAt & position) == 0) {
            candidate.decide(position, isHandler(method, classNumber, request.handlerMethod));
        }
        if ((candidate.acceptedAt & position) != 0) {
            String receiver = self == null ? "" : self.getClass().getName();
            String name = candidate.names.get(receiver);
            if (name == null) {
                name = name(receiver, method, descriptor, classNumber);
                candidate.names.put(receiver, name);
            }
            request.handlerMethod = method;
            request.enters(state.requestSlice, name, false);
        }
    }

    private boolean isHandler(String method, int classNumber, String previous) {
        boolean lambda = origins.lambda(classNumber) != null;
        return !origins.isCallback(classNumber)
                && new Dispatch(code, method, previous).reachesHandler(HandlerRows.callersOf(method, lambda));
    }

    private String name(String receiver, String method, String descriptor, int classNumber) {
        SiteRegistry.Entry entry = registry.entry(classNumber);
        HandlerNames names = new HandlerNames(entry.loader().get(), true);
        byte[] lambda = origins.lambda(classNumber);
        return lambda != null
                ? names.ofLambda(lambda, method)
                : names.ofMethod(receiver.isEmpty() ? entry.sites().className() : receiver, method, descriptor);
    }
}
