package dev.postage.agent.library.request;

import java.util.List;

/** RESTEasy Classic names the requests of the server that it runs on. Their attachment is the part of the route that has matched so far. */
final class Resteasy implements Framework {

    private static final String CORE = "org/jboss/resteasy/core/";
    private static final String SUSPENDED = CORE + "AbstractAsynchronousResponse";

    private record Matched(String route) {}

    @Override
    public String name() {
        return "RESTEasy";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new InServlet().required(),
                new Matches("SynchronousDispatcher", "getInvoker", "fullpath").required(),
                new Matches("LocatorRegistry", "getResourceInvoker", "path").required(),
                new Hook(SUSPENDED, "<init>", Hook.Role.CREATES_CALLBACK),
                new Hook(SUSPENDED, "internalResume", Hook.Role.RUNS_CALLBACK).required());
    }

    /** In a servlet, the context path of RESTEasy's request has the client's spelling. */
    private static final class InServlet extends Hook {
        InServlet() {
            super("org/jboss/resteasy/plugins/server/servlet/ServletContainerDispatcher", "service");
        }

        @Override
        public void enter(Call call) {
            String prefix = (String) Members.field(call.self(), "servletMappingPrefix");
            call.current().attach(new Matched(Routes.join(Routes.contextPath(call.argument(1)), prefix)));
        }
    }

    private static final class Matches extends Hook {

        private final String pathField;

        /** @param pathField the path with or without that of the class, which a sub-resource ignores */
        Matches(String owner, String method, String pathField) {
            super(CORE.concat(owner), method);
            this.pathField = pathField;
        }

        @Override
        public void exit(Call call) {
            // the invoker of an automatic answer to OPTIONS has no method
            if (call.threw() || !Members.hasField(call.result(), "method")) {
                return;
            }
            Request request = call.current();
            String base = request.attachment() instanceof Matched matched
                    ? matched.route()
                    : (String) Members.field(Members.call(call.argument(0), "getUri"), "contextPath");
            String route = Routes.join(base, (String) Members.field(call.result(), "method", pathField));
            if (call.result().getClass().getName().endsWith(".ResourceLocatorInvoker")) {
                request.attach(new Matched(route));
            } else {
                request.route(route, Request.ROUTER);
            }
        }
    }
}
