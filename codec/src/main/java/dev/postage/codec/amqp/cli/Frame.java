package dev.postage.codec.amqp.cli;

import dev.postage.codec.amqp.type.AmqpType;
import dev.postage.codec.amqp.wire.Cursor;
import dev.postage.codec.amqp.wire.Values;
import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.bytes.Octets;
import java.util.Optional;

/**
 * A frame, as a client's log or a capture shows it:
 *
 * <pre>
 * size (4 octets)  words of 4 octets before the body (1)  type (1)  channel (2)  performative  payload
 * </pre>
 *
 * @param start the offset of its size
 * @param body the offset of its performative; equal to {@code end} in a heartbeat
 */
record Frame(Octets in, int start, int body, int end) {
    private static final int HEAD = 8;
    private static final int WORD = 4;
    private static final int TYPE = 5;
    private static final int CHANNEL = 6;
    private static final int SASL = 1;
    private static final int DEPTH = 64;

    /** Format codes that a descriptor may have. */
    private static final String DESCRIPTORS = "S\u0080\u00a3\u00b3";

    /**
     * Identifies a link while it is attached.
     *
     * @param handle negative if the frame lacks it
     */
    record Link(int channel, long handle) {}

    /** A frame begins with its size, and a section with 0 and the format code of its descriptor. */
    static boolean begins(byte[] octets) {
        return octets.length >= HEAD
                && octets[0] == 0
                && DESCRIPTORS.indexOf(octets[1] & 0xff) < 0
                && octets[WORD] >= 2
                && (octets[TYPE] == 0 || octets[TYPE] == SASL);
    }

    /** The frame at an offset, which must be whole. */
    static Frame at(Octets in, int start) throws CodecException {
        int left = in.length() - start;
        long size = left < HEAD ? HEAD : in.u32(start);
        if (size > left || in.u8(start + WORD) < 2 || size < (long) WORD * in.u8(start + WORD)) {
            throw new CodecException(start, "a whole frame", left + " bytes of a frame of size " + size);
        }
        return new Frame(in, start, start + WORD * in.u8(start + WORD), start + (int) size);
    }

    int channel() {
        return in.u16(start + CHANNEL);
    }

    /** Whether its type or its performative is one of SASL. In a damaged frame, they may disagree. */
    boolean isSasl() throws CodecException {
        return in.u8(start + TYPE) == SASL || performative().isSasl();
    }

    boolean isHeartbeat() {
        return body == end;
    }

    Performative performative() throws CodecException {
        return Performative.of(descriptor());
    }

    /** A cursor before the first field of the performative. */
    Cursor fields() throws CodecException {
        Cursor cursor = descriptor();
        cursor.next();
        Values.require(cursor, AmqpType.LIST);
        cursor.enter();
        return cursor;
    }

    /** The link of an attach or transfer. */
    Link link() throws CodecException {
        Optional<Cursor> handle = field("handle");
        return new Link(channel(), handle.isPresent() ? Values.integral(handle.get()) : -1);
    }

    /** Whether this transfer has a part of the message that the other one begins. */
    boolean continues(Frame first) throws CodecException {
        return link().equals(first.link()) && !isSet("aborted");
    }

    /** Whether a boolean field of the performative is present and true. */
    boolean isSet(String name) throws CodecException {
        Optional<Cursor> field = field(name);
        return field.isPresent() && Values.booleanOf(field.get());
    }

    private Optional<Cursor> field(String field) throws CodecException {
        int index = performative().fields().indexOf(field);
        Cursor cursor = fields();
        boolean there = true;
        for (int i = 0; i <= index && there; i++) {
            there = cursor.next();
        }
        return there && !cursor.isNull() ? Optional.of(cursor) : Optional.empty();
    }

    /** The offset of what follows the performative. */
    int payloadStart() throws CodecException {
        return described().end();
    }

    /** In a transfer, the message or a part of it. */
    byte[] payload() throws CodecException {
        int from = payloadStart();
        return in.copy(from, end - from);
    }

    private Cursor descriptor() throws CodecException {
        Cursor cursor = described();
        cursor.enter();
        cursor.next();
        return cursor;
    }

    private Cursor described() throws CodecException {
        Cursor cursor = new Cursor(in, DEPTH);
        cursor.at(body, end);
        cursor.check();
        Values.require(cursor, AmqpType.DESCRIBED);
        return cursor;
    }
}
