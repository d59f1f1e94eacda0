package dev.postage.codec.amqp.cli;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.bytes.Octets;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes the messages out of what one side of a connection has sent. Not thread-safe. */
public final class Capture {
    static final int HEADER_LENGTH = 8;

    /** The letters AMQP, which no frame can begin with, because they would make it a gigabyte long. */
    private static final int MAGIC = 0x414d5150;

    /** The parts of unfinished messages, whose links may interleave their transfers. */
    private final Map<Frame.Link, ByteArrayOutputStream> unfinished = new HashMap<>();

    Capture() {}

    /** Whether the octets begin with a frame, or with a protocol header, whose fifth octet is no text. */
    public static boolean begins(byte[] octets) {
        return Frame.begins(octets) || (isHeader(new Octets(octets), 0) && (octets[Integer.BYTES] & 0xfc) == 0);
    }

    /**
     * The whole messages in a capture, in the order in which they end.
     *
     * @throws CodecException if a frame is damaged or cut off
     */
    public static List<byte[]> messages(byte[] octets) throws CodecException {
        Octets in = new Octets(octets);
        Capture capture = new Capture();
        List<byte[]> messages = new ArrayList<>();
        int at = 0;
        while (at < octets.length) {
            if (isHeader(in, at)) {
                at += HEADER_LENGTH;
            } else {
                Frame frame = Frame.at(in, at);
                capture.add(frame).ifPresent(messages::add);
                at = frame.end();
            }
        }
        return messages;
    }

    static boolean isHeader(Octets in, int at) {
        return in.length() - at >= HEADER_LENGTH && in.i32(at) == MAGIC;
    }

    /** Takes the next frame, and returns the message that it completes. */
    Optional<byte[]> add(Frame frame) throws CodecException {
        if (!frame.isHeartbeat() && frame.performative() == Performative.ATTACH) {
            // a link that has ended in the middle of a message may have had this handle
            unfinished.remove(frame.link());
        }
        if (frame.isHeartbeat() || frame.performative() != Performative.TRANSFER) {
            return Optional.empty();
        }
        Frame.Link link = frame.link();
        unfinished.computeIfAbsent(link, first -> new ByteArrayOutputStream()).writeBytes(frame.payload());
        if (frame.isSet("aborted")) {
            unfinished.remove(link);
            return Optional.empty();
        }
        return frame.isSet("more")
                ? Optional.empty()
                : Optional.of(unfinished.remove(link).toByteArray());
    }
}
