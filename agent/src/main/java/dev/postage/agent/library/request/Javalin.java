package dev.postage.agent.library.request;

import java.util.List;

/** Javalin 5 and later names the requests of its servlet container. */
final class Javalin implements Framework {

    @Override
    public String name() {
        return "Javalin";
    }

    @Override
    public List<Hook> hooks() {
        Hook matches = new Matches();
        return List.of(matches, new Witness("io/javalin/http/*", "service").needs(matches));
    }

    /** Called for each handler, including those that run before and after the endpoint. */
    private static final class Matches extends Hook {
        Matches() {
            super("io/javalin/http/servlet/JavalinServletContext", "update");
        }

        @Override
        public void enter(Call call) {
            if (!call.current().acceptsRoute(Request.ROUTER)) {
                return;
            }
            // version 6 wraps the endpoint, and version 5 calls its method a type
            Object entry = call.argument(0);
            Object endpoint = Members.hasField(entry, "endpoint") ? Members.field(entry, "endpoint") : entry;
            Object method = Members.field(endpoint, Members.hasField(endpoint, "type") ? "type" : "method");
            if ((Boolean) Members.call(method, "isHttpMethod")) {
                String context = Routes.contextPath(Members.field(call.self(), "req"));
                call.current().route(Routes.join(context, (String) Members.field(endpoint, "path")), Request.ROUTER);
            }
        }
    }
}
