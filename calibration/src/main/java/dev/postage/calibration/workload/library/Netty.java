package dev.postage.calibration.workload.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.string.StringDecoder;
import io.netty.util.ResourceLeakDetector;
import java.nio.ByteBuffer;
import java.util.List;

/** Netty's buffers, and its codecs in a channel without a socket. */
final class Netty {
    static {
        // It samples buffers at random.
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    private Netty() {}

    static Workload httpDecode() throws Exception {
        EmbeddedChannel channel = channel(new HttpRequestDecoder(), new HttpObjectAggregator(65_536));
        List<byte[]> requests = Samples.map(Samples.texts(400), Netty::request);
        return index -> {
            channel.writeInbound(Unpooled.wrappedBuffer(requests.get(index)));
            FullHttpRequest request = channel.readInbound();
            long result = (long) request.headers().size() + request.content().readableBytes();
            request.release();
            return result;
        };
    }

    static Workload httpEncode() {
        EmbeddedChannel channel = channel(new HttpResponseEncoder());
        List<byte[]> bodies = Samples.payloads(400);
        return index -> {
            byte[] body = bodies.get(index);
            FullHttpResponse response = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(body));
            response.headers().set("content-type", "text/plain").setInt("content-length", body.length);
            channel.writeOutbound(response);
            long bytes = 0;
            for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
                bytes += part.readableBytes();
                part.release();
            }
            return bytes;
        };
    }

    static Workload frames() throws Exception {
        EmbeddedChannel channel =
                channel(new LengthFieldBasedFrameDecoder(65_536, 0, 4, 0, 4), new StringDecoder(UTF_8));
        List<byte[]> frames = Samples.map(
                Samples.payloads(200),
                body -> ByteBuffer.allocate(4 + body.length)
                        .putInt(body.length)
                        .put(body)
                        .array());
        return index -> {
            channel.writeInbound(Unpooled.wrappedBuffer(frames.get(index)));
            return channel.<String>readInbound().length();
        };
    }

    static Workload buffers() {
        List<Order> orders = Samples.largeOrders();
        return index -> {
            ByteBuf buffer = PooledByteBufAllocator.DEFAULT.heapBuffer(4_096);
            for (Order.Line line : orders.get(index).lines()) {
                buffer.writeInt(line.quantity())
                        .writeDouble(line.price())
                        .writeShort(line.sku().length());
                buffer.writeCharSequence(line.sku(), UTF_8);
            }
            long sum = 0;
            while (buffer.isReadable()) {
                sum += buffer.readInt() + (long) buffer.readDouble();
                buffer.skipBytes(buffer.readShort());
            }
            buffer.release();
            return sum;
        };
    }

    private static EmbeddedChannel channel(ChannelHandler... handlers) {
        EmbeddedChannel channel = new EmbeddedChannel(handlers);
        channel.config().setAllocator(new UnpooledByteBufAllocator(false));
        return channel;
    }

    private static byte[] request(String body) {
        return ("POST /orders?source=web HTTP/1.1\r\nHost: shop.example\r\nUser-Agent: calibration/1.0\r\n"
                        + "Accept: application/json\r\nContent-Type: text/plain\r\nContent-Length: " + body.length()
                        + "\r\n\r\n" + body)
                .getBytes(UTF_8);
    }
}
