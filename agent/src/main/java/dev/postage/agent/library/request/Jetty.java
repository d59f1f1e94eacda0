package dev.postage.agent.library.request;

import java.util.List;
import java.util.Set;

/** Jetty 9.4 and later. Up to version 11, its channel for servlets handles the whole request; version 12 has a core around it. */
final class Jetty implements Framework {

    private static final String CORE = "org/eclipse/jetty/server/internal/HttpChannelState";
    private static final String CHANNEL = "org/eclipse/jetty/server/HttpChannel";

    @Override
    public String name() {
        return "Jetty";
    }

    @Override
    public List<Hook> hooks() {
        Hook coreHandles = new CoreHandles().required();
        Hook coreCompletes = new CoreCompletes();
        Hook dispatches = new Dispatches("*/servlet/ServletChannel");
        Hook nestedDispatches = new Dispatches("*/nested/HttpChannel");
        Hook handles = new Handles();
        Hook completes = new Completes();
        Hook matches = new Matches();
        return List.of(
                coreHandles,
                coreCompletes,
                dispatches,
                nestedDispatches,
                handles,
                completes,
                matches,
                new Witness("org/eclipse/jetty/http/HttpGenerator", "generateResponse")
                        .needs(coreHandles, handles)
                        .needs(coreCompletes, completes),
                new Witness("*/servlet/ServletHolder", "handle")
                        .needs(matches)
                        .needs(dispatches, nestedDispatches, handles),
                new Hook("org/eclipse/jetty/util/thread/QueuedThreadPool$Runner", "run", Hook.Role.EVENT_LOOP));
    }

    private static void begin(Call call, Object channel) {
        Request request = call.begin(Request.Kind.ENDPOINT);
        request.own(channel);
        request.httpMethod((String) Members.call(Members.field(channel, "_request"), "getMethod"));
    }

    private static void finish(Call call, Object channel, boolean failed) {
        Request request = call.ownerOf(channel);
        if (request.isFinished()) {
            return;
        }
        call.resume(request);
        if (!failed && Members.field(channel, "_response", "_status") instanceof Integer status) {
            request.status(status);
        } else {
            request.fail();
        }
        request.finish();
    }

    private static final class CoreHandles extends Hook {
        CoreHandles() {
            super(CORE + "$HandlerInvoker", "run");
        }

        @Override
        public void enter(Call call) {
            begin(call, Members.field(call.self(), "this$0"));
        }
    }

    /** Some versions have this method in an inner class. */
    private static final class CoreCompletes extends Hook {
        CoreCompletes() {
            super(CORE + "*", "completeStream");
        }

        @Override
        public void enter(Call call) {
            Object self = call.self();
            finish(
                    call,
                    Members.hasField(self, "this$0") ? Members.field(self, "this$0") : self,
                    call.argument(1) != null);
        }
    }

    /** Runs again whenever an asynchronous request continues. The channel is reused once its request has finished. */
    private static final class Dispatches extends Hook {
        Dispatches(String channel) {
            super(channel, "handle()");
        }

        @Override
        public void enter(Call call) {
            Request suspended = call.ownerOf(call.self());
            if (suspended.isFinished()) {
                call.current().own(call.self());
            } else {
                call.resume(suspended);
            }
        }
    }

    private static final class Handles extends Hook {
        Handles() {
            super(CHANNEL, "handle()");
        }

        @Override
        public void enter(Call call) {
            Request suspended = call.ownerOf(call.self());
            if (suspended.isFinished()) {
                begin(call, call.self());
            } else {
                call.resume(suspended);
            }
        }
    }

    private static final class Completes extends Hook {
        Completes() {
            super(CHANNEL, "onCompleted");
        }

        @Override
        public void enter(Call call) {
            finish(call, call.self(), false);
        }
    }

    private static final class Matches extends Hook {
        Matches() {
            super("*/servlet/ServletHandler", "getMatchedServlet");
        }

        @Override
        public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
            // releases such as 9.4.46 have this method in its place
            return super.matches(access, name, descriptor, annotations) || name.equals("getMappedServlet");
        }

        @Override
        public void exit(Call call) {
            if (!call.threw()
                    && Members.call(Members.call(call.result(), "getPathSpec"), "getDeclaration")
                            instanceof String pattern) {
                call.current().route(Routes.ofServlet(Routes.contextPath(call.self()), pattern), Request.SERVER);
            }
        }
    }
}
