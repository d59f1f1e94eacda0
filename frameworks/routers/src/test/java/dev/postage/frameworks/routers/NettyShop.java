package dev.postage.frameworks.routers;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.DefaultEventExecutorGroup;
import io.netty.util.concurrent.EventExecutorGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** A server on plain Netty. The argument says whether it aggregates requests and handles them on other threads, or streams them. */
@SuppressWarnings("deprecation") // Netty 4.1 has no other event loop group
final class NettyShop {

    private static final EventLoopGroup LOOPS = new NioEventLoopGroup(2);
    private static final EventExecutorGroup WORKERS = new DefaultEventExecutorGroup(2);

    private NettyShop() {}

    public static void main(String[] arguments) throws Exception {
        NettyHandler handler = new NettyHandler();
        int port = start(
                arguments[0].equals("aggregated")
                        ? channel -> channel.pipeline()
                                .addLast(new HttpServerCodec(), new HttpObjectAggregator(1 << 20))
                                .addLast(WORKERS, handler)
                        : channel -> channel.pipeline()
                                .addLast(
                                        new HttpRequestDecoder(),
                                        new HttpResponseEncoder(),
                                        new HttpServerExpectContinueHandler(),
                                        handler));
        Clients.send(
                port,
                "200 GET /orders/#",
                "404 GET /missing/#",
                "200 POST /pool " + "x".repeat(100_000),
                "200 DELETE /chunks");
        for (int i = 0; i < Clients.TIMES; i++) {
            sendInOneGo(port, "OPTIONS /driver HTTP/1.1\r\n\r\nMADEUP /driver HTTP/1.1\r\nConnection: close\r\n\r\n");
            sendInOneGo(
                    port,
                    "PUT /missing HTTP/1.1\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n1\r\nx\r\n0\r\n\r\n");
            sendInOneGo(port, "PATCH /drop HTTP/1.1\r\n\r\n");
            new EmbeddedChannel(new HttpServerCodec(), handler)
                    .writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\n\r\n", US_ASCII));
        }
        sendWithNetty(port);
    }

    private static int start(Consumer<Channel> pipeline) throws InterruptedException {
        Channel server = new ServerBootstrap()
                .group(LOOPS)
                .channel(NioServerSocketChannel.class)
                .childHandler(initializer(pipeline))
                .bind(Clients.HOST, 0)
                .sync()
                .channel();
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private static void sendInOneGo(int port, String requests) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(requests.getBytes(US_ASCII));
            socket.getInputStream().readAllBytes();
        }
    }

    /** The client shares its threads with the server, and no row may include its work. */
    private static void sendWithNetty(int port) throws InterruptedException {
        Semaphore responses = new Semaphore(0);
        ChannelHandler reader = new SimpleChannelInboundHandler<FullHttpResponse>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
                Work.times(1_000);
                responses.release();
            }
        };
        Channel client = new Bootstrap()
                .group(LOOPS)
                .channel(NioSocketChannel.class)
                .handler(initializer(channel ->
                        channel.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(1 << 20), reader)))
                .connect(Clients.HOST, port)
                .sync()
                .channel();
        for (int i = 0; i < Clients.TIMES; i++) {
            client.writeAndFlush(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.TRACE, "/"))
                    .sync();
            responses.acquire();
        }
    }

    private static ChannelHandler initializer(Consumer<Channel> pipeline) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                pipeline.accept(channel);
            }
        };
    }
}
