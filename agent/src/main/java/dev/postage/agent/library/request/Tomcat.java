package dev.postage.agent.library.request;

import java.util.List;

/** Tomcat 9 and later. A request lasts from when its headers have been parsed until Tomcat recycles it. */
final class Tomcat implements Framework {

    private static final String ADAPTER = "org/apache/catalina/connector/CoyoteAdapter";

    @Override
    public String name() {
        return "Tomcat";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new Serves().required(),
                new Continues().required(),
                new Recycles().required(),
                new Hook("org/apache/tomcat/util/threads/ThreadPoolExecutor", "runWorker", Hook.Role.EVENT_LOOP));
    }

    private static final class Serves extends Hook {
        Serves() {
            super(ADAPTER, "service");
        }

        @Override
        public void enter(Call call) {
            call.begin(Request.Kind.ENDPOINT);
        }

        /** Tomcat holds the connection's lock, so an asynchronous request cannot continue before this has run. */
        @Override
        public void exit(Call call) {
            if (!call.entered().isFinished()) {
                call.entered().own(call.argument(0));
            }
        }
    }

    private static final class Continues extends Hook {
        Continues() {
            super(ADAPTER, "asyncDispatch");
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.argument(0)));
        }
    }

    /** Naming the request last means that its getters do no lazy work on the program's behalf. */
    private static final class Recycles extends Hook {
        Recycles() {
            super("org/apache/catalina/connector/Request", "recycle");
        }

        @Override
        public void enter(Call call) {
            // after a broken connection, an asynchronous request may be recycled without being continued
            Request suspended = call.ownerOf(Members.field(call.self(), "coyoteRequest"));
            Request request = suspended.isFinished() ? call.current() : suspended;
            if (request.isFinished()) {
                return;
            }
            Object response = Members.field(call.self(), "response");
            // a malformed request may have no method
            request.httpMethod(String.valueOf(Members.call(call.self(), "getMethod")));
            if (request.acceptsRoute(Request.SERVER)) {
                request.route(route(call.self()), Request.SERVER);
            }
            request.status((Integer) Members.field(response, "coyoteResponse", "status"));
            if ((Boolean) Members.call(response, "isError")) {
                request.fail();
            }
            request.finish();
        }

        private static String route(Object request) {
            Object match = Members.field(request, "mappingData");
            if (Members.field(match, "wrapper") == null || Members.field(match, "context") == null) {
                return null;
            }
            // for a folder of JSP files, Tomcat reports the requested path as the pattern
            Object pattern = (Boolean) Members.field(match, "jspWildCard")
                    ? "*.jsp"
                    : Members.call(Members.call(request, "getHttpServletMapping"), "getPattern");
            return Routes.ofServlet(Routes.contextPath(request), (String) pattern);
        }
    }
}
