package dev.postage.agent.library.request;

import java.util.List;

/** Micronaut 4 and later names the requests of the server that it runs on. */
final class Micronaut implements Framework {

    @Override
    public String name() {
        return "Micronaut";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(new Matches().required());
    }

    /** Error handlers have no URI, and use another overload. */
    private static final class Matches extends Hook {
        Matches() {
            super(
                    "io/micronaut/http/server/RouteExecutor",
                    "setRouteAttributes(Lio/micronaut/http/HttpRequest;Lio/micronaut/web/router/UriRouteMatch;");
        }

        @Override
        public void enter(Call call) {
            if (call.current().acceptsRoute(Request.ROUTER)) {
                Object template = Members.call(Members.call(call.argument(1), "getRouteInfo"), "getUriMatchTemplate");
                call.current().route(Routes.join(null, template.toString()), Request.ROUTER);
            }
        }
    }
}
