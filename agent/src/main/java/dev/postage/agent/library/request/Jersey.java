package dev.postage.agent.library.request;

import java.util.List;

/** Jersey names the requests of the server that it runs on. Their attachment is the application's base path. */
final class Jersey implements Framework {

    private static final String RUNTIME = "org/glassfish/jersey/server/ServerRuntime";
    private static final String SUSPENDED = RUNTIME + "$AsyncResponder";

    @Override
    public String name() {
        return "Jersey";
    }

    @Override
    public List<Hook> hooks() {
        Hook begins = new Begins();
        Hook matches = new Matches();
        return List.of(
                new InServlet().required(),
                begins,
                matches,
                new Witness("org/glassfish/jersey/server/ApplicationHandler", "handle")
                        .needs(begins)
                        .needs(matches),
                new Hook(SUSPENDED, "<init>", Hook.Role.CREATES_CALLBACK),
                new Hook(SUSPENDED, "resume", Hook.Role.RUNS_CALLBACK).required());
    }

    /** In a servlet, the base URI has the client's spelling. */
    private static final class InServlet extends Hook {
        InServlet() {
            super("org/glassfish/jersey/servlet/WebComponent", "service");
        }

        @Override
        public void enter(Call call) {
            boolean atRoot =
                    path(call.argument(1)).length() <= path(call.argument(0)).length();
            call.current().attach(Routes.base(call.argument(2), atRoot));
        }
    }

    /** Later on, a filter may replace the base URI with one from a header. */
    private static final class Begins extends Hook {
        Begins() {
            super(RUNTIME, "process");
        }

        @Override
        public void enter(Call call) {
            if (call.current().attachment() == null) {
                call.current().attach(path(Members.field(call.argument(0), "baseUri")));
            }
        }
    }

    private static final class Matches extends Hook {
        Matches() {
            super("org/glassfish/jersey/server/internal/routing/RoutingStage", "apply");
        }

        @Override
        public void exit(Call call) {
            Object match = Members.field(call.argument(0), "routingContext");
            if (Members.field(match, "endpoint") == null) {
                return;
            }
            String route = "";
            // the innermost template comes first
            for (Object template : (List<?>) Members.field(match, "templates")) {
                route = Routes.join((String) Members.field(template, "template"), route);
            }
            String base = call.current().attachment() instanceof String path ? path : "";
            call.current().route(Routes.join(base, route), Request.ROUTER);
        }
    }

    private static String path(Object uri) {
        return (String) Members.field(uri, "path");
    }
}
