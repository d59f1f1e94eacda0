package dev.postage.agent.library.request;

import java.util.List;

/** Grizzly's HTTP server, on which {@link Jersey} often runs. It knows no routes of its own. */
final class Grizzly implements Framework {

    @Override
    public String name() {
        return "Grizzly";
    }

    @Override
    public List<Hook> hooks() {
        Hook handles = new Handles();
        return List.of(
                handles,
                new Completes().required(),
                new Witness("org/glassfish/grizzly/http/server/HttpServerFilter", "afterService").needs(handles),
                new Hook("org/glassfish/grizzly/threadpool/AbstractThreadPool$Worker", "doWork", Hook.Role.EVENT_LOOP));
    }

    /** Handlers are nested, and their request object is reused once it has finished. */
    private static final class Handles extends Hook {
        Handles() {
            super("org/glassfish/grizzly/http/server/HttpHandler*", "doHandle");
        }

        @Override
        public void enter(Call call) {
            if (call.ownerOf(call.argument(0)).isFinished()) {
                call.begin(Request.Kind.ENDPOINT).own(call.argument(0));
            }
        }
    }

    private static final class Completes extends Hook {
        Completes() {
            super("org/glassfish/grizzly/http/server/HttpServerFilter", "afterService");
        }

        @Override
        public void enter(Call call) {
            Request request = call.ownerOf(call.argument(2));
            if (!request.isFinished()) {
                call.resume(request);
                request.httpMethod(String.valueOf(Members.call(call.argument(2), "getMethod")));
                request.status((Integer) Members.call(Members.field(call.argument(2), "response"), "getStatus"));
                request.finish();
            }
        }
    }
}
