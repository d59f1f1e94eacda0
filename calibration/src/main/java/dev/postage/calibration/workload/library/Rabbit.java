package dev.postage.calibration.workload.library;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.impl.AMQCommand;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.SocketFrameHandler;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Sink;
import dev.postage.calibration.workload.Workload;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The frames of one AMQP 0-9-1 message, with RabbitMQ's client. */
final class Rabbit {
    private static final int CHANNEL = 1;
    private static final int MAX_FRAME_BYTES = 131_072;

    private Rabbit() {}

    static Workload writeFrames() {
        List<byte[]> bodies = Samples.payloads(500);
        return index -> encode(bodies.get(index)).length;
    }

    static Workload readFrames() throws Exception {
        List<byte[]> messages = Samples.map(Samples.payloads(2_000), Rabbit::encode);
        return index -> {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(messages.get(index)));
            AMQCommand command = new AMQCommand();
            boolean complete = false;
            while (!complete) {
                complete = command.handleFrame(Frame.readFrom(in, () -> MAX_FRAME_BYTES));
            }
            return command.getContentBody().length;
        };
    }

    static Workload publish() throws IOException {
        Sink sink = new Sink();
        SocketFrameHandler handler = new SocketFrameHandler(sink.socket());
        List<byte[]> bodies = Samples.payloads(1_000);
        Workload publishing = index -> {
            for (Frame frame : frames(bodies.get(index))) {
                handler.writeFrame(frame);
            }
            handler.flush(null);
            return bodies.get(index).length;
        };
        return publishing.closing(sink);
    }

    private static byte[] encode(byte[] body) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (Frame frame : frames(body)) {
            frame.writeTo(out);
        }
        return bytes.toByteArray();
    }

    private static List<Frame> frames(byte[] body) throws IOException {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType("text/plain")
                .deliveryMode(2)
                .messageId("message-" + body.length)
                .headers(Map.of("tenant", "north", "attempt", 1, "length", (long) body.length))
                .build();
        return List.of(
                new AMQImpl.Basic.Publish(0, "orders", "orders.accepted", false, false).toFrame(CHANNEL),
                properties.toFrame(CHANNEL, body.length),
                Frame.fromBodyFragment(CHANNEL, ByteBuffer.wrap(body), 0, body.length));
    }
}
