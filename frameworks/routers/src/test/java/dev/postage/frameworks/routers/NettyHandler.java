package dev.postage.frameworks.routers;

import dev.postage.frameworks.Driver;
import dev.postage.frameworks.Work;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AttributeKey;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Does 1 unit of work for a request's headers, 10 at the end of its body, and 100 in a task. */
@ChannelHandler.Sharable
@SuppressWarnings("FutureReturnValueIgnored") // a client notices any write that fails
final class NettyHandler extends SimpleChannelInboundHandler<HttpObject> {

    private static final AttributeKey<HttpRequest> REQUEST = AttributeKey.valueOf("request");

    private final Executor pool = Executors.newFixedThreadPool(2);
    private final Driver driver = new Driver();

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpRequest request) {
            Work.times(1);
            context.channel().attr(REQUEST).set(request);
        }
        if (message instanceof LastHttpContent) {
            Work.times(10);
            handle(context, context.channel().attr(REQUEST).get());
        }
    }

    private void handle(ChannelHandlerContext context, HttpRequest request) {
        switch (request.uri()) {
            case "/pool" ->
                pool.execute(() -> {
                    Work.times(100);
                    respond(context, request);
                });
            case "/driver" -> driver.later(() -> respond(context, request));
            case "/chunks" -> stream(context);
            case "/drop" -> context.close();
            default -> respond(context, request);
        }
    }

    private static void respond(ChannelHandlerContext context, HttpRequest request) {
        HttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                request.uri().startsWith("/missing") ? HttpResponseStatus.NOT_FOUND : HttpResponseStatus.OK);
        HttpUtil.setContentLength(response, 0);
        ChannelFuture written = context.writeAndFlush(response);
        if (!HttpUtil.isKeepAlive(request)) {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void stream(ChannelHandlerContext context) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        HttpUtil.setTransferEncodingChunked(head, true);
        context.writeAndFlush(head);
        pool.execute(() -> {
            Work.times(100);
            context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(new byte[10])));
            context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
        });
    }
}
