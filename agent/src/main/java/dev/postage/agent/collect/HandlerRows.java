package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageHandler;
import dev.postage.agent.boot.PostageHandlers;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.library.handler.Callers;
import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.library.handler.OwnCode;
import dev.postage.agent.library.request.Request;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which of the {@linkplain PostageHandlers watched methods} are handlers, and makes a request of each of their calls. Thread-safe. */
public final class HandlerRows {

    private final RequestCosts requests;
    private final Callers callers;
    private final boolean underLoad;

    /** The names of a handler's rows by the class of its receiver, because subclasses may share the method. */
    private static final class Handler extends PostageHandler {
        private final Map<String, String> rows = new HashMap<>();

        Handler(boolean accepted) {
            super(accepted);
        }
    }

    /** @param underLoad whether Postage has started the program, and will take a snapshot before it sends the first message */
    public HandlerRows(RequestCosts requests, OwnCode own, boolean underLoad) {
        this.requests = requests;
        this.callers = new Callers(own);
        this.underLoad = underLoad;
    }

    /** The parameters are those of {@link PostageHandlers#begins}. */
    void enters(
            PostageThread state,
            Object self,
            Object message,
            String method,
            boolean task,
            int classNumber,
            int number) {
        Handler handler = (Handler) PostageHandlers.find(classNumber, number);
        if (handler == null) {
            boolean lambda = HandlerNames.isLambda(self.getClass().getName());
            boolean accepted = callers.makeHandler(method, task, callersOf(method, lambda));
            handler = (Handler) add(classNumber, number, new Handler(accepted));
        }
        // without the end of the startup to go by, only a second call shows that it is called again and again
        if (!handler.accepted || !(handler.returned || (underLoad && !task))) {
            return;
        }
        String row = rowOf(handler, self.getClass(), method, classNumber);
        TrackedRequest request = requests.begin(state, ServiceCounts.Kind.HANDLER, null);
        state.requestSlice.handler = handler;
        request.route(row, Request.SERVER);
        // a library's own collection might do lazy work for its size
        if (message instanceof Collection<?> batch && batch.getClass().getClassLoader() == null) {
            request.messages(batch.size());
        }
    }

    /** Records a method, unless another thread has done so. Returns the record that counts. */
    static synchronized PostageHandler add(int classNumber, int number, PostageHandler handler) {
        if (PostageHandlers.find(classNumber, number) == null) {
            PostageHandlers.add(classNumber, number, handler);
        }
        return PostageHandlers.find(classNumber, number);
    }

    /** Leaves out the agent's frames, and those of the method and its bridge. A lambda's class has no frame in a stack trace. */
    static List<StackTraceElement> callersOf(String method, boolean lambda) {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        int first = 0;
        while (first < stack.length && !stack[first].getClassName().equals(PostageHandlers.class.getName())) {
            first++;
        }
        int top = ++first;
        while (!lambda
                && first < stack.length
                && stack[first].getClassName().equals(stack[top].getClassName())
                && stack[first].getMethodName().equals(method)) {
            first++;
        }
        return Arrays.asList(stack).subList(Math.min(first, stack.length), stack.length);
    }

    private String rowOf(Handler handler, Class<?> receiver, String method, int classNumber) {
        synchronized (handler.rows) {
            if (handler.rows.containsKey(receiver.getName())) {
                return handler.rows.get(receiver.getName());
            }
        }
        // without a lock, because it reads class files
        String row = HandlerNames.isLambda(receiver.getName())
                ? requests.rowRegistry.lambdaName(classNumber, method)
                : new HandlerNames(receiver.getClassLoader()).ofMethod(receiver.getName(), method);
        synchronized (handler.rows) {
            handler.rows.put(receiver.getName(), row);
        }
        return row;
    }
}
