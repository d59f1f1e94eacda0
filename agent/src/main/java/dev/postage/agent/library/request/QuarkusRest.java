package dev.postage.agent.library.request;

import java.util.List;

/** Quarkus REST, formerly RESTEasy Reactive, names the requests of its {@linkplain VertxServer server}. */
final class QuarkusRest implements Framework {

    private static final String CONTEXT = "org/jboss/resteasy/reactive/common/core/AbstractResteasyReactiveContext";

    @Override
    public String name() {
        return "Quarkus REST";
    }

    @Override
    public List<Hook> hooks() {
        Hook matches = new Matches();
        return List.of(
                matches,
                new Witness("org/jboss/resteasy/reactive/server/handlers/RestInitialHandler", "beginProcessing")
                        .needs(matches),
                Callback.created(CONTEXT),
                Callback.runs(CONTEXT, "run", "resume").required());
    }

    /** The route up to a sub-resource. */
    private record Located(String route) {}

    /** Called for each sub-resource locator, and then for the resource method. */
    private static final class Matches extends Hook {
        Matches() {
            super(
                    "org/jboss/resteasy/reactive/server/core/ResteasyReactiveRequestContext",
                    "restart(Lorg/jboss/resteasy/reactive/server/mapping/RuntimeResource;Z)");
        }

        @Override
        public void enter(Call call) {
            Object resource = call.argument(0);
            if (Members.field(resource, "resourceClass") == null) {
                // it only chooses between methods with different media types
                return;
            }
            String base = base(call, resource);
            String path = (String) Members.field(resource, "path", "template");
            if (Members.field(resource, "httpMethod") != null) {
                call.current().route(Routes.join(base, path), Request.ROUTER);
            } else {
                // a client decides how often a recursive locator is repeated
                call.current().attach(new Located(base.endsWith(path) ? base : Routes.join(base, path)));
            }
        }

        private static String base(Call call, Object resource) {
            return call.current().attachment() instanceof Located located
                    ? located.route()
                    : Routes.join((String) Members.field(call.self(), "deployment", "prefix"), (String)
                            Members.field(resource, "classPath", "template"));
        }
    }
}
