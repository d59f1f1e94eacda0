package dev.postage.agent.library.request;

import java.util.List;

/** gRPC on any of its transports. A call is one request, however many messages it streams, and it fails unless its status is OK. */
final class Grpc implements Framework {

    private static final String PREFIX = "gRPC ";
    private static final String LISTENER = "io/grpc/internal/ServerImpl$JumpToApplicationThreadServerStreamListener";
    private static final String TRANSPORT = "io/grpc/internal/AbstractServerStream$TransportState";
    private static final String SERVER_CALL = "io/grpc/internal/ServerCallImpl";
    private static final String CLIENT_LISTENER = "io/grpc/internal/ClientCallImpl$ClientStreamListenerImpl";

    @Override
    public String name() {
        return "gRPC";
    }

    @Override
    public List<Hook> hooks() {
        Hook begins = new Begins().required();
        Hook finds = new Finds("io/grpc/internal/InternalHandlerRegistry").required();
        Hook closed = new Ends(LISTENER, "closed").required();
        return List.of(
                begins,
                finds,
                new Finds("io/grpc/util/MutableHandlerRegistry").required(),
                new Witness(SERVER_CALL, "close").needs(begins).needs(finds).needs(closed),
                new Ends("io/grpc/internal/AbstractServerStream", "close").required(),
                new Ends("io/grpc/inprocess/InProcessTransport$InProcessStream$InProcessServerStream", "close")
                        .required(),
                closed,
                Callback.created(LISTENER),
                Callback.runs(LISTENER, "messagesAvailable", "halfClosed", "onReady"),
                Callback.boundIn(TRANSPORT, "setListener"),
                Callback.runs(TRANSPORT, "inboundDataReceived"),
                Callback.created(SERVER_CALL),
                Callback.runs(SERVER_CALL, "sendHeaders", "sendMessage", "close"),
                new SharedQueue("*io/grpc/netty/WriteQueue", "scheduleFlush"),
                Callback.created(CLIENT_LISTENER),
                new NotifiesClient("headersRead"),
                new NotifiesClient("messagesAvailable"),
                new NotifiesClient("onReady"),
                new NotifiesClient("closed"));
    }

    private static final class Begins extends Hook {
        Begins() {
            super("io/grpc/internal/ServerImpl$ServerTransportListenerImpl", "streamCreated");
        }

        @Override
        public void enter(Call call) {
            Request request = call.begin(Request.Kind.ENDPOINT);
            request.own(call.argument(0));
            request.route(PREFIX + Request.NO_ROUTE, Request.SERVER);
        }
    }

    /** Other registries, such as a proxy's, may accept any name that a client makes up. */
    private static final class Finds extends Hook {
        Finds(String registry) {
            super(registry, "lookupMethod");
        }

        @Override
        public void exit(Call call) {
            if (call.result() != null && !call.threw()) {
                call.current().route(PREFIX.concat((String) call.argument(0)), Request.ROUTER);
            }
        }
    }

    /** The first status counts: the one that the server sends, or that of a cancellation. */
    private static final class Ends extends Hook {
        Ends(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            Request request = call.ownerOf(call.self());
            call.resume(request);
            if (!request.isFinished() && !(Boolean) Members.call(call.argument(0), "isOk")) {
                request.fail();
            }
            request.finish();
        }
    }

    /** A response belongs to whoever made the call. An in-process server delivers it while working for its own request. */
    private static final class NotifiesClient extends Hook {
        NotifiesClient(String method) {
            super(CLIENT_LISTENER, method);
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            if (call.entered() == Request.NONE) {
                call.detach();
            }
        }
    }
}
