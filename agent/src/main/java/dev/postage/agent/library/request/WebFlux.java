package dev.postage.agent.library.request;

import java.util.List;
import java.util.Set;

/** Spring WebFlux names the requests of its server. A {@code WebTestClient} may have no server, and then its connector stands in for one. */
final class WebFlux implements Framework {

    private static final String DISPATCHER = "org/springframework/web/reactive/DispatcherHandler";
    private static final String CONNECTOR = "org/springframework/test/web/reactive/server/HttpHandlerConnector";
    private static final String RESPONSE_BODY =
            "org/springframework/http/server/reactive/ChannelSendOperator$WriteBarrier";
    private static final String PATTERN = "web.reactive.HandlerMapping.bestMatchingPattern";
    private static final String FUNCTION_PATTERN = "web.reactive.function.server.RouterFunctions.matchingPattern";

    @Override
    public String name() {
        return "Spring WebFlux";
    }

    @Override
    public List<Hook> hooks() {
        Hook dispatches = new Dispatches("handleRequestWith");
        Hook dispatchesInSpring5 = new Dispatches("invokeHandler");
        return List.of(
                dispatches,
                dispatchesInSpring5,
                new Witness(DISPATCHER, "initStrategies").needs(dispatches, dispatchesInSpring5),
                new CallsFunction().required(),
                new MockRequests().required(),
                new MockResponses().required(),
                // a long response is produced as the connection asks for more
                Callback.created(RESPONSE_BODY),
                Callback.runs(RESPONSE_BODY, "request", "onNext", "onError", "onComplete"),
                new Streams("<init>"),
                new Streams("onError"),
                new Streams("onComplete"),
                new Streams("cancel"));
    }

    /**
     * Sets the request's route from a pattern. The context path is left out, because a client can choose it with
     * {@code X-Forwarded-Prefix}.
     */
    private static void route(Call call, Object pattern) {
        call.current().route(pattern == null ? null : Routes.join(null, pattern.toString()), Request.ROUTER);
    }

    private static final class Dispatches extends Hook {
        Dispatches(String method) {
            super(DISPATCHER, method);
        }

        @Override
        public void enter(Call call) {
            route(call, Routes.springAttribute(call, call.argument(0), PATTERN));
        }
    }

    /** {@code RouterFunctions.toHttpHandler} uses no dispatcher. */
    private static final class CallsFunction extends Hook {
        CallsFunction() {
            super(
                    "org/springframework/web/reactive/function/server/RouterFunctions$RouterFunctionWebHandler",
                    "lambda$");
        }

        @Override
        public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
            return name.startsWith(method)
                    && descriptor.contains("/ServerRequest;L")
                    && descriptor.contains("/HandlerFunction;)");
        }

        @Override
        public void enter(Call call) {
            // depending on the version, the lambda captures the request or its exchange first
            Object first = call.argument(0);
            Object exchange = Members.hasField(first, "exchange") ? Members.field(first, "exchange") : first;
            route(call, Routes.springAttribute(call, exchange, FUNCTION_PATTERN));
        }
    }

    /** This lambda calls the application once the client has written its request. */
    private static final class MockRequests extends Hook {
        MockRequests() {
            super(CONNECTOR, "lambda$");
        }

        @Override
        public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
            return name.startsWith(method) && descriptor.contains("/MockClientHttpRequest;");
        }

        @Override
        public void enter(Call call) {
            call.begin(Request.Kind.ENDPOINT).httpMethod(call.argument(0).toString());
        }
    }

    /** A mock request finishes with its status, because the test may never read the body. */
    private static final class Streams extends Hook {
        Streams(String method) {
            super(RESPONSE_BODY, method);
        }

        @Override
        public void enter(Call call) {
            if (call.self() == null) {
                call.current().streaming(true);
            } else {
                call.ownerOf(call.self()).streaming(false);
            }
        }
    }

    private static final class MockResponses extends Hook {
        MockResponses() {
            super(CONNECTOR, "adaptResponse");
        }

        @Override
        public void enter(Call call) {
            if (Members.call(Members.call(call.argument(0), "getStatusCode"), "value") instanceof Integer status) {
                call.current().status(status);
            }
            call.current().finish();
        }
    }
}
