package dev.postage.agent.library.request;

import java.util.List;
import java.util.ListIterator;

/** The JDK's {@code HttpServer}. The route is the path of the context. */
final class JdkHttpServer implements Framework {

    private static final String TASK = "sun/net/httpserver/ServerImpl$Exchange";
    private static final String EXCHANGE = "sun/net/httpserver/ExchangeImpl";

    @Override
    public String name() {
        return "the JDK's HttpServer";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new Reads().required(),
                new Parsed(),
                new Rejects().required(),
                new Filters().required(),
                new Ends("sendResponseHeaders").required(),
                new Ends("close").required());
    }

    /** This also runs when a client merely closes its connection. Such a request never gets a name. */
    private static final class Reads extends Hook {
        Reads() {
            super(TASK, "run");
        }

        @Override
        public void enter(Call call) {
            call.begin(Request.Kind.ENDPOINT);
        }

        @Override
        public void exit(Call call) {
            if (Members.field(call.self(), "tx") == null) {
                call.entered().finish();
            }
        }
    }

    private static final class Parsed extends Hook {
        Parsed() {
            super(EXCHANGE, "<init>");
        }

        @Override
        public void exit(Call call) {
            if (!call.threw()) {
                Request request = call.current();
                request.own(call.result());
                request.httpMethod((String) call.argument(0));
                request.route((String) Members.field(call.result(), "connection", "context", "path"), Request.SERVER);
            }
        }
    }

    private static final class Rejects extends Hook {
        Rejects() {
            super(TASK, "reject");
        }

        @Override
        public void enter(Call call) {
            String requestLine = String.valueOf(call.argument(1));
            call.current().httpMethod(requestLine.substring(0, Math.max(0, requestLine.indexOf(' '))));
            call.current().fail();
        }
    }

    /**
     * Filters may throw, or catch what the handler throws, so only the outermost call of their chain shows the outcome.
     */
    private static final class Filters extends Hook {
        Filters() {
            super("com/sun/net/httpserver/Filter$Chain", "doFilter");
        }

        @Override
        public void enter(Call call) {
            if (Members.hasField(Members.field(call.self(), "handler"), "nextChain")
                    && !((ListIterator<?>) Members.field(call.self(), "iter")).hasPrevious()) {
                call.resume(call.current());
            }
        }

        @Override
        public void exit(Call call) {
            if (call.threw()) {
                call.finishEntered();
            }
        }
    }

    /** A handler may leave the answer to any thread. */
    private static final class Ends extends Hook {
        Ends(String method) {
            super(EXCHANGE, method);
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
        }

        @Override
        public void exit(Call call) {
            int status = (Integer) Members.field(call.self(), "rcode");
            if (status < 0 || call.threw()) {
                call.entered().fail();
            }
            call.entered().status(status);
            call.entered().finish();
        }
    }
}
