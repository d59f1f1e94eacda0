package dev.postage.agent.library.request;

import java.util.List;

/** Reactor Netty's HTTP server and client. Each has an operations object that lasts for one exchange, even on a reused connection. */
final class ReactorNetty implements Framework {

    private static final String SERVER = "reactor/netty/http/server/HttpServerOperations";
    private static final String SERVER_NAME = ".http.server.HttpServerOperations";
    private static final String CLIENT_OBSERVER = "reactor/netty/http/client/HttpClientConnect$HttpIOHandlerObserver";
    private static final String STATE_CHANGE = "onStateChange(Lreactor/netty/Connection;";
    private static final int BODY_SENT = 2;

    @Override
    public String name() {
        return "Reactor Netty";
    }

    @Override
    public List<Hook> hooks() {
        Hook receives = new Receives().required();
        Hook ends = new Ends("reactor/netty/channel/ChannelOperations", "terminate");
        return List.of(
                receives,
                new Matches().required(),
                new Fails().required(),
                new Disconnects().required(),
                ends,
                new Ends(SERVER, "withWebsocketSupport").required(),
                new Witness("reactor/netty/http/server/HttpTrafficHandler", "write")
                        .needs(receives)
                        .needs(ends),
                Callback.created(CLIENT_OBSERVER),
                Callback.runs(CLIENT_OBSERVER, STATE_CHANGE),
                Callback.boundIn(CLIENT_OBSERVER, STATE_CHANGE).forArgument(0),
                Callback.runs("reactor/netty/http/client/HttpClientOperations", "onInboundNext", "onInboundClose"));
    }

    /**
     * Whether a call is on a server's operations. The operations of clients and WebSockets inherit the same methods.
     */
    private static boolean isServer(Call call) {
        return call.self().getClass().getName().endsWith(SERVER_NAME);
    }

    /** Called with the headers, and then with each part of the body. */
    private static final class Receives extends Hook {
        Receives() {
            super(SERVER, "onInboundNext");
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            if (call.entered() == Request.NONE && isServer(call)) {
                Request request = call.begin(Request.Kind.ENDPOINT);
                request.own(call.self());
                request.httpMethod(Members.call(call.self(), "method").toString());
            }
        }
    }

    private static final class Matches extends Hook {
        Matches() {
            super("reactor/netty/http/server/DefaultHttpServerRoutes$HttpRouteHandler", "apply");
        }

        @Override
        public void enter(Call call) {
            call.current().route((String) Members.field(call.self(), "path"), Request.SERVER);
        }
    }

    /** A good status may have been sent already. */
    private static final class Fails extends Hook {
        Fails() {
            super(SERVER, "onOutboundError");
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            call.entered().fail();
        }
    }

    private static final class Disconnects extends Hook {
        Disconnects() {
            super(SERVER, "onInboundClose");
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            if ((Integer) Members.field(call.self(), "statusAndHeadersSent") != BODY_SENT) {
                call.entered().fail();
            }
        }
    }

    private static final class Ends extends Hook {
        Ends(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            if (isServer(call)) {
                call.resume(call.ownerOf(call.self()));
                call.entered().status((Integer) Members.field(call.self(), "nettyResponse", "status", "code"));
            }
        }

        @Override
        public void exit(Call call) {
            call.entered().finish();
        }
    }
}
