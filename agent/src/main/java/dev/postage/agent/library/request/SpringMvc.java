package dev.postage.agent.library.request;

import java.util.List;

/** Spring MVC names the requests of a servlet container. MockMvc has no container, so its filter chain stands in for one. */
final class SpringMvc implements Framework {

    private static final String PATTERN = "web.servlet.HandlerMapping.bestMatchingPattern";

    @Override
    public String name() {
        return "Spring MVC";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(new Matches().required(), new MockRequests().required());
    }

    /** Only controllers and router functions have set their pattern by now. Other handlers do so later, and may use the raw path. */
    private static final class Matches extends Hook {
        Matches() {
            super("org/springframework/web/servlet/DispatcherServlet", "getHandler");
        }

        @Override
        public void exit(Call call) {
            Object request = call.argument(0);
            if (!call.current().isFinished() && !Routes.isErrorPage(request)) {
                call.current().route(route(call, request), Request.ROUTER);
            }
        }

        private static String route(Call call, Object request) {
            return Routes.springAttribute(call, request, PATTERN) instanceof String pattern
                    ? Routes.join(Routes.base(request, pattern.isEmpty() || pattern.equals("/")), pattern)
                    : Request.NO_ROUTE;
        }
    }

    private static final class MockRequests extends Hook {
        MockRequests() {
            super("org/springframework/mock/web/MockFilterChain", "doFilter");
        }

        @Override
        public void enter(Call call) {
            if (Members.field(call.self(), "iterator") != null || !belongsToMockMvc(call.self())) {
                return;
            }
            Request suspended = call.ownerOf(call.argument(0));
            if (suspended.isFinished()) {
                call.begin(Request.Kind.ENDPOINT).httpMethod((String) Members.call(call.argument(0), "getMethod"));
            } else {
                call.resume(suspended);
            }
        }

        /** Whether a filter chain belongs to MockMvc. The unit tests of filters use the same class. */
        private static boolean belongsToMockMvc(Object chain) {
            List<?> filters = (List<?>) Members.field(chain, "filters");
            Object servlet =
                    filters.isEmpty() ? null : Members.field(filters.get(filters.size() - 1), "delegateServlet");
            return servlet != null && servlet.getClass().getName().endsWith(".TestDispatcherServlet");
        }

        @Override
        public void exit(Call call) {
            Request request = call.entered();
            if (request == Request.NONE) {
                return;
            }
            if (call.threw()) {
                request.fail();
            } else if ((Boolean) Members.call(call.argument(0), "isAsyncStarted")) {
                request.own(call.argument(0));
                return;
            }
            request.status((Integer) Members.call(call.argument(1), "getStatus"));
            request.finish();
        }
    }
}
