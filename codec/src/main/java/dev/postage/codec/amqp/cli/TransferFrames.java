package dev.postage.codec.amqp.cli;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.bytes.Octets;
import java.io.ByteArrayOutputStream;

/** Takes one message out of the frames that carried it. */
final class TransferFrames {
    private TransferFrames() {}

    /** The octets of a message; those of frames are left out, which have to hold one whole message. */
    static byte[] message(byte[] octets) throws CodecException {
        if (!Frame.begins(octets)) {
            return octets;
        }
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        Octets in = new Octets(octets);
        Frame first = transfer(in, 0);
        int at = 0;
        boolean more = true;
        while (more) {
            Frame frame = transfer(in, at);
            if (!frame.continues(first)) {
                throw new CodecException(
                        at, "the frames of one message", "an aborted transfer, or one of another link");
            }
            message.writeBytes(frame.payload());
            more = frame.isSet("more");
            at = frame.end();
        }
        if (at < octets.length) {
            throw new CodecException(at, "one message", "more bytes after its last frame");
        }
        return message.toByteArray();
    }

    /** Where a message begins in some octets: 0 unless they are frames. */
    static int begin(byte[] octets) throws CodecException {
        return Frame.begins(octets) ? transfer(new Octets(octets), 0).payloadStart() : 0;
    }

    private static Frame transfer(Octets in, int at) throws CodecException {
        if (at == in.length()) {
            throw new CodecException(at, "the frame with the rest of the message", "the end of the input");
        }
        Frame frame = Frame.at(in, at);
        if (frame.performative() != Performative.TRANSFER) {
            throw new CodecException(
                    frame.body(),
                    "a frame with a transfer",
                    "a frame with " + frame.performative().label());
        }
        return frame;
    }
}
