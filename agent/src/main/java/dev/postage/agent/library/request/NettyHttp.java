package dev.postage.agent.library.request;

import dev.postage.agent.library.ClassPattern;
import java.util.List;

/**
 * Any HTTP/1 server that uses Netty's codec. Netty knows no routes, so all paths share a row unless a router names them.
 *
 * <p>A client may send several requests before it reads a response. So the decoder's context belongs to the newest request, the pipeline to
 * the oldest that is unanswered, and each unanswered request to the next. The encoder belongs to the one whose response has begun.
 */
final class NettyHttp implements Framework {

    private static final String HTTP = "io/netty/handler/codec/http/";
    private static final String DECODER = "io/netty/handler/codec/ByteToMessageDecoder";
    private static final ClassPattern REQUEST = new ClassPattern(HTTP + "HttpRequest").withCopies();
    private static final ClassPattern RESPONSE = new ClassPattern(HTTP + "HttpResponse").withCopies();
    private static final ClassPattern CONTENT = new ClassPattern(HTTP + "HttpContent").withCopies();
    private static final ClassPattern LAST_CONTENT = new ClassPattern(HTTP + "LastHttpContent").withCopies();
    private static final ClassPattern ENCODER = new ClassPattern(HTTP + "HttpResponseEncoder").withCopies();
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int OK = 200;

    /** Whether a request decoder exists, and whether a request has begun. Until then, the hooks leave Netty's many clients alone. */
    private volatile boolean listening;

    private volatile boolean serving;

    @Override
    public String name() {
        return "Netty";
    }

    @Override
    public List<Hook> hooks() {
        Hook receives = new Receives();
        Hook responds = new Responds();
        Hook disconnects = new Disconnects();
        return List.of(
                new Listens(),
                receives,
                new CompletesRead(),
                responds,
                disconnects,
                new Witness(HTTP + "HttpResponseEncoder", "encodeInitialLine")
                        .needs(receives)
                        .needs(responds)
                        .needs(disconnects));
    }

    /** Whether the codec both reads and answers the requests of an accepted connection, and no server with rows of its own is above it. */
    private static boolean needsRows(Object pipeline) {
        boolean answers = false;
        for (Object context = Members.field(pipeline, "head", "next");
                Members.hasField(context, "handler");
                context = Members.field(context, "next")) {
            Object handler = Members.field(context, "handler");
            String name = handler.getClass().getName();
            if (name.contains("reactor.netty.http.server.") || name.contains(".vertx.core.http.")) {
                return false;
            }
            boolean combined = Members.hasField(handler, "outboundHandler");
            answers |= Members.isInstance(combined ? Members.field(handler, "outboundHandler") : handler, ENCODER);
        }
        return answers && Members.field(pipeline, "channel", "parent") != null;
    }

    private static void finish(Call call, Request request, Object pipeline) {
        request.finish();
        call.ownerOf(request).own(pipeline);
    }

    private final class Listens extends Hook {
        Listens() {
            super(HTTP + "HttpRequestDecoder", "<init>");
        }

        @Override
        public void enter(Call call) {
            listening = true;
        }
    }

    /** A decoder passes on what it has, before it decodes any more. These messages therefore belong to one request. */
    private final class Receives extends Hook {
        Receives() {
            super(
                    DECODER,
                    "fireChannelRead(Lio/netty/channel/ChannelHandlerContext;Lio/netty/handler/codec/CodecOutputList;");
        }

        @Override
        public void enter(Call call) {
            if (!listening || !(call.argument(1) instanceof List<?> messages) || messages.isEmpty()) {
                return;
            }
            if (Members.isInstance(messages.get(0), REQUEST)) {
                begin(call, call.argument(0), messages.get(0));
            } else if (serving && Members.isInstance(messages.get(0), CONTENT)) {
                call.resume(call.ownerOf(call.argument(0)));
            }
        }

        private void begin(Call call, Object context, Object head) {
            Object pipeline = Members.call(context, "pipeline");
            Request previous = call.ownerOf(context);
            if (previous == Request.NONE && !needsRows(pipeline)) {
                return;
            }
            serving = true;
            Request request = call.begin(Request.Kind.ENDPOINT);
            request.httpMethod(String.valueOf(Members.call(head, "method")));
            request.route("/*", Request.SERVER);
            request.own(context);
            request.own(previous.isFinished() ? pipeline : previous);
        }
    }

    /** Many servers flush their response only now, and some call their handler. */
    private final class CompletesRead extends Hook {
        CompletesRead() {
            super(DECODER, "channelReadComplete");
        }

        @Override
        public void enter(Call call) {
            Request request = serving ? call.ownerOf(call.argument(0)) : Request.NONE;
            if (request != Request.NONE && hasDecoded(call.self())) {
                call.resume(request);
            }
        }

        /**
         * Whether the last read has decoded anything. A read may also have found the end of the stream, or a part of
         * the next request's headers. Older versions cannot tell.
         */
        private static boolean hasDecoded(Object decoder) {
            return !Members.hasField(decoder, "firedChannelRead")
                    || (Boolean) Members.field(decoder, "firedChannelRead");
        }
    }

    /** Called with the headers, and then with each part of the body. An interim response, such as 100 Continue, ends nothing. */
    private final class Responds extends Hook {
        Responds() {
            super(HTTP + "HttpObjectEncoder", "encode(Lio/netty/channel/ChannelHandlerContext;Ljava/lang/Object;");
        }

        @Override
        public void enter(Call call) {
            Object pipeline = serving ? Members.call(call.argument(0), "pipeline") : null;
            Request request = call.ownerOf(pipeline);
            if (request.isFinished()) {
                return;
            }
            call.resume(request);
            Object message = call.argument(1);
            int status = Members.isInstance(message, RESPONSE)
                    ? (Integer) Members.field(Members.call(message, "status"), "code")
                    : 0;
            if (status >= OK) {
                request.status(status);
                request.own(call.self());
            }
            if (status == SWITCHING_PROTOCOLS
                    || (Members.isInstance(message, LAST_CONTENT) && call.ownerOf(call.self()) == request)) {
                finish(call, request, pipeline);
            }
        }
    }

    private final class Disconnects extends Hook {
        Disconnects() {
            super("io/netty/channel/DefaultChannelPipeline", "fireChannelInactive");
        }

        @Override
        public void enter(Call call) {
            while (serving && !call.ownerOf(call.self()).isFinished()) {
                Request unanswered = call.ownerOf(call.self());
                unanswered.fail();
                finish(call, unanswered, call.self());
            }
        }

        /** The decoder makes a last request of any headers that were cut short. */
        @Override
        public void exit(Call call) {
            enter(call);
        }
    }
}
