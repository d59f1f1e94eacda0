package dev.postage.agent.library.request;

import java.util.List;

/** The router of Vert.x Web. Routes that end in a wildcard are usually filters, so they name a request only if no exact route does. */
final class VertxWeb implements Framework {

    private static final String CONTEXT = "io/vertx/ext/web/impl/RoutingContextImplBase";

    @Override
    public String name() {
        return "Vert.x Web";
    }

    @Override
    public List<Hook> hooks() {
        Hook matches = new Matches();
        return List.of(
                matches,
                new Witness("io/vertx/ext/web/*", "handler(Lio/vertx/core/Handler;)Lio/vertx/ext/web/Route;")
                        .needs(matches),
                Callback.created(CONTEXT),
                Callback.runs(CONTEXT, "iterateNext"));
    }

    private static final class Matches extends Hook {
        Matches() {
            super("io/vertx/ext/web/impl/RouteState", "handleContext");
        }

        @Override
        public void enter(Call call) {
            Object route = call.self();
            Object path = Members.field(route, "path");
            Object declared = path == null ? Members.field(route, "pattern") : path;
            if (declared == null || (Boolean) Members.field(route, "exclusive")) {
                return;
            }
            String name = Routes.join(mountPoint(call.argument(0)), declared.toString());
            if (path == null || (Boolean) Members.field(route, "exactPath")) {
                call.current().route(name, Request.ROUTER);
            } else if (!name.equals("/")) {
                call.current().route(name.concat("*"), Request.SERVER);
            }
        }

        /**
         * Builds the mount point from the routes of the parent contexts. The context's own mount point has the client's
         * values in place of any parameters.
         */
        private static String mountPoint(Object context) {
            Object parent = Members.hasField(context, "inner") ? Members.field(context, "inner") : null;
            while (Members.hasField(parent, "decoratedContext")) {
                parent = Members.field(parent, "decoratedContext");
            }
            return Members.hasField(parent, "currentRoute")
                    ? Routes.join(mountPoint(parent), (String) Members.field(parent, "currentRoute", "path"))
                    : null;
        }
    }
}
