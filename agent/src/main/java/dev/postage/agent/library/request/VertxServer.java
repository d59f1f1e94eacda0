package dev.postage.agent.library.request;

import java.util.ArrayList;
import java.util.List;

/** The HTTP server of Vert.x, which is also that of Quarkus. */
final class VertxServer implements Framework {

    private static final String HTTP = "io/vertx/core/http/impl/";
    private static final String WRITABLE = "handleWritabilityChanged";
    private static final String DRAINED = "handleWriteQueueDrained";

    @Override
    public String name() {
        return "Vert.x";
    }

    @Override
    public List<Hook> hooks() {
        Hook[] begins = {
            new Receives(HTTP + "http1/Http1ServerConnection").required(),
            new Receives(HTTP + "Http1xServerConnection").required(),
            new OpensStream(HTTP + "HttpServerRequestImpl", "handleHeaders").required(),
            new OpensStream(HTTP + "Http2ServerStream", "onHeaders").required()
        };
        List<Hook> hooks = new ArrayList<>(List.of(begins));
        hooks.add(
                new Witness("io/vertx/core/http/*", "response()Lio/vertx/core/http/HttpServerResponse;").needs(begins));
        hooks.add(new Flushes("io/vertx/core/net/impl/ConnectionBase", "endReadAndFlush"));
        hooks.add(new Flushes("io/vertx/core/net/impl/VertxConnection", "readComplete"));
        hooks.addAll(http1(HTTP + "Http1xServer"));
        hooks.addAll(http2(HTTP + "Http2ServerStream", "onClose", HTTP + "Http2ServerResponse"));
        // the names since version 5.1
        hooks.addAll(http1(HTTP + "http1/Http1Server"));
        hooks.addAll(http2(HTTP + "HttpServerRequestImpl", "handleClosed", HTTP + "HttpServerResponseImpl"));
        return hooks;
    }

    private static List<Hook> http1(String prefix) {
        String connection = prefix + "Connection";
        String response = prefix + "Response";
        return List.of(
                new Responds(connection).required(),
                new Disconnects(response).required(),
                Callback.created(prefix + "Request"),
                Callback.runs(connection, "handleNext(L").forArgument(0),
                Callback.created(response),
                Callback.runs(response, "write", "end", WRITABLE, DRAINED));
    }

    private static List<Hook> http2(String stream, String closes, String response) {
        return List.of(
                new ClosesStream(stream, closes).required(),
                Callback.runs(stream, "handleData", "handleEnd", "handleTrailers", WRITABLE),
                Callback.runs(response, "write", "end", DRAINED));
    }

    private static Object responseOf(Object stream) {
        return Members.field(
                Members.hasField(stream, "request") ? Members.field(stream, "request") : stream, "response");
    }

    private static void finish(Request request, Object response) {
        if (!request.isFinished()) {
            request.status((Integer) Members.field(response, "status", "code"));
            request.finish();
        }
    }

    /** Called with the headers, and then with each part of the body. */
    private static final class Receives extends Hook {
        Receives(String owner) {
            super(owner, "handleMessage");
        }

        @Override
        public void enter(Call call) {
            if (Members.hasField(call.argument(0), "method")) {
                Request request = call.begin(Request.Kind.ENDPOINT);
                request.httpMethod(Members.field(call.argument(0), "method").toString());
                request.own(call.self());
            } else {
                call.resume(call.ownerOf(Members.field(call.self(), "requestInProgress")));
            }
        }
    }

    private static final class Responds extends Hook {
        Responds(String owner) {
            super(owner, "responseComplete");
        }

        @Override
        public void enter(Call call) {
            Object response = Members.field(call.self(), "responseInProgress", "response");
            finish(call.ownerOf(response), response);
        }
    }

    /** A response that is ready at once is sent only when the connection has nothing more to read. */
    private static final class Flushes extends Hook {
        Flushes(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            if ((Boolean) Members.field(call.self(), "needsFlush")) {
                call.resume(call.ownerOf(call.self()));
            }
        }
    }

    private static final class Disconnects extends Hook {
        Disconnects(String owner) {
            super(owner, "handleClosed");
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            if (!(Boolean) Members.field(call.self(), "written")) {
                call.entered().fail();
            }
            finish(call.entered(), call.self());
        }
    }

    private static final class OpensStream extends Hook {
        OpensStream(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            Request request = call.begin(Request.Kind.ENDPOINT);
            request.own(call.self());
            request.own(responseOf(call.self()));
            Object head = Members.field(call.self(), "method") == null ? call.argument(0) : call.self();
            request.httpMethod(String.valueOf(Members.field(head, "method")));
        }
    }

    private static final class ClosesStream extends Hook {
        ClosesStream(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            call.resume(call.ownerOf(call.self()));
            Object response = responseOf(call.self());
            if (!call.entered().isFinished() && !(Boolean) Members.field(response, "ended")) {
                call.entered().fail();
            }
            finish(call.entered(), response);
        }
    }
}
