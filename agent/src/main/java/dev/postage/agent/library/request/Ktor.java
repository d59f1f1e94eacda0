package dev.postage.agent.library.request;

import java.util.List;

/**
 * Ktor 2 and later names the requests of the server that it runs on, and has a server of its own, CIO. A suspend function is called again
 * whenever it resumes, with null for its arguments.
 */
final class Ktor implements Framework {

    private static final String SERVER = "io/ktor/server/";

    @Override
    public String name() {
        return "Ktor";
    }

    @Override
    public List<Hook> hooks() {
        Hook matches = new Matches();
        return List.of(
                matches,
                new Witness(SERVER + "routing/RoutingResolveContext", "resolve").needs(matches),
                // the first request with a body starts this coroutine, which then reads for the whole connection
                new SharedQueue(SERVER + "netty/cio/RequestBodyHandler$job$1", "invokeSuspend"),
                new CioBegins().required(),
                new CioEnds().required());
    }

    /** The class is called {@code Routing} or {@code RoutingRoot}. */
    private static final class Matches extends Hook {
        Matches() {
            super(SERVER + "routing/Routing*", "executeResult");
        }

        @Override
        public void enter(Call call) {
            if (call.argument(1) != null && call.current().acceptsRoute(Request.ROUTER)) {
                call.current().route(path(call.argument(1)), Request.ROUTER);
            }
        }

        /** Leaves out the nodes that select by anything but the path, such as the method, a header or authentication. */
        private static String path(Object node) {
            if (node == null) {
                return null;
            }
            String parent = path(Members.field(node, "parent"));
            Object selector = Members.field(node, "selector");
            String kind = selector.getClass().getName();
            if (kind.endsWith(".TrailingSlashRouteSelector")) {
                return parent == null || parent.endsWith("/") ? parent : parent.concat("/");
            }
            boolean ofPath = kind.contains(".routing.PathSegment") || kind.endsWith(".RootRouteSelector");
            return Routes.join(parent, ofPath ? selector.toString() : null);
        }
    }

    private static final class CioBegins extends Hook {
        CioBegins() {
            super(SERVER + "cio/CIOApplicationEngine", "handleRequest");
        }

        @Override
        public void enter(Call call) {
            if (call.argument(1) != null) {
                Request request = call.begin(Request.Kind.ENDPOINT);
                request.own(call.argument(1));
                request.httpMethod((String) Members.field(call.argument(1), "method", "value"));
                request.route("/*", Request.SERVER);
            }
        }
    }

    private static final class CioEnds extends Hook {
        CioEnds() {
            super(SERVER + "cio/CIOApplicationCall", "release$ktor_server_cio");
        }

        @Override
        public void enter(Call call) {
            Request request = call.ownerOf(Members.field(call.self(), "request", "request"));
            Object status = Members.call(Members.field(call.self(), "response"), "status");
            if (status == null) {
                request.fail();
            } else {
                request.status((Integer) Members.field(status, "value"));
            }
            request.finish();
        }
    }
}
