package dev.postage.codec.amqp.cli;

import dev.postage.codec.amqp.type.AmqpType;
import dev.postage.codec.amqp.wire.Cursor;
import dev.postage.codec.amqp.wire.Values;
import dev.postage.codec.bytes.CodecException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What the body of a frame can begin with, according to sections 2.7 and 5.3.3 of AMQP 1.0. */
enum Performative {
    OPEN(
            0x10,
            "container-id hostname max-frame-size channel-max idle-time-out outgoing-locales incoming-locales"
                    + " offered-capabilities desired-capabilities properties"),
    BEGIN(
            0x11,
            "remote-channel next-outgoing-id incoming-window outgoing-window handle-max offered-capabilities"
                    + " desired-capabilities properties"),
    ATTACH(
            0x12,
            "name handle role snd-settle-mode rcv-settle-mode source target unsettled incomplete-unsettled"
                    + " initial-delivery-count max-message-size offered-capabilities desired-capabilities properties"),
    FLOW(
            0x13,
            "next-incoming-id incoming-window next-outgoing-id outgoing-window handle delivery-count link-credit"
                    + " available drain echo properties"),
    TRANSFER(
            0x14,
            "handle delivery-id delivery-tag message-format settled more rcv-settle-mode state resume aborted"
                    + " batchable"),
    DISPOSITION(0x15, "role first last settled state batchable"),
    DETACH(0x16, "handle closed error"),
    END(0x17, "error"),
    CLOSE(0x18, "error"),
    SASL_MECHANISMS(0x40, "sasl-server-mechanisms"),
    SASL_INIT(0x41, "mechanism initial-response hostname"),
    SASL_CHALLENGE(0x42, "challenge"),
    SASL_RESPONSE(0x43, "response"),
    SASL_OUTCOME(0x44, "code additional-data");

    private final long code;
    private final String fields;

    Performative(long code, String fields) {
        this.code = code;
        this.fields = fields;
    }

    /** The performative of the descriptor that a cursor stands on, which is a number or a symbol. */
    static Performative of(Cursor descriptor) throws CodecException {
        return find(descriptor)
                .orElseThrow(() -> new CodecException(descriptor.start(), "a performative", "an unknown descriptor"));
    }

    /** The same, or empty for any other descriptor. */
    static Optional<Performative> find(Cursor descriptor) {
        try {
            boolean symbolic = descriptor.type() == AmqpType.SYMBOL;
            for (Performative each : values()) {
                if (symbolic
                        ? Values.text(descriptor).equals("amqp:" + each.label() + ":list")
                        : Values.integral(descriptor) == each.code) {
                    return Optional.of(each);
                }
            }
            return Optional.empty();
        } catch (CodecException neitherNumberNorSymbol) {
            return Optional.empty();
        }
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The names of its fields, in their order. */
    List<String> fields() {
        return List.of(fields.split(" "));
    }

    boolean isSasl() {
        return code >= SASL_MECHANISMS.code;
    }
}
