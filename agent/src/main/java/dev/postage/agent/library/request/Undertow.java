package dev.postage.agent.library.request;

import java.util.List;

/** Undertow, which has a new exchange for each request and enters its root handler again on every thread that works on it. */
final class Undertow implements Framework {

    @Override
    public String name() {
        return "Undertow";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new Handles().required(),
                new Dispatches().required(),
                new Completes().required(),
                new Hook("org/jboss/threads/EnhancedQueueExecutor$ThreadBody", "run", Hook.Role.EVENT_LOOP));
    }

    private static final class Handles extends Hook {
        Handles() {
            super("io/undertow/server/Connectors", "executeRootHandler");
        }

        /** Quarkus has a fork of Undertow without channels, whose requests begin in Vert.x. */
        @Override
        public void enter(Call call) {
            Object exchange = call.argument(1);
            call.resume(call.ownerOf(exchange));
            if (call.entered() == Request.NONE && Members.hasField(exchange, "responseChannel")) {
                Request request = call.begin(Request.Kind.ENDPOINT);
                request.own(exchange);
                request.httpMethod(String.valueOf(Members.field(exchange, "requestMethod")));
            }
        }
    }

    private static final class Dispatches extends Hook {
        Dispatches() {
            super("io/undertow/servlet/handlers/ServletInitialHandler", "dispatchRequest");
        }

        @Override
        public void enter(Call call) {
            String context = (String) Members.call(Members.field(call.self(), "servletContext"), "getContextPath");
            call.current()
                    .route(
                            Routes.ofServlet(context, (String) Members.field(call.argument(2), "pattern")),
                            Request.SERVER);
        }
    }

    private static final class Completes extends Hook {
        Completes() {
            super("io/undertow/server/HttpServerExchange", "invokeExchangeCompleteListeners");
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            call.entered().status((Integer) Members.call(call.self(), "getStatusCode"));
            call.entered().finish();
        }
    }
}
