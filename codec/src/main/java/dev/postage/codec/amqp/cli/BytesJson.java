package dev.postage.codec.amqp.cli;

import dev.postage.codec.amqp.convert.OctetString;
import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.input.HexDigits;
import dev.postage.codec.json.JsonArray;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonReal;
import dev.postage.codec.json.JsonString;
import dev.postage.codec.json.JsonValue;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Represents bytes in JSON: as text if they are valid text, and otherwise as "hex:" followed by digits. Payloads are
 * always hex digits.
 */
final class BytesJson {
    private static final String HEX = "hex:";

    private BytesJson() {}

    static JsonString octets(OctetString octets) {
        return new JsonString(octets.isText() ? octets.toString() : HEX + Hex.write(octets.octets()));
    }

    static OctetString octets(JsonValue value, String name) throws CodecException {
        if (!(value instanceof JsonString string)) {
            throw wrong(name, "a string", value);
        }
        return string.value().startsWith(HEX)
                ? OctetString.of(HexDigits.octets(string.value().substring(HEX.length())))
                : OctetString.of(string.value());
    }

    static JsonString payload(ByteBuffer payload) {
        byte[] octets = new byte[payload.remaining()];
        payload.duplicate().get(octets);
        return new JsonString(Hex.write(octets));
    }

    static ByteBuffer payload(JsonObject object) throws CodecException {
        Optional<JsonValue> value = object.member("payload");
        if (value.isEmpty() || !(value.get() instanceof JsonString string)) {
            throw wrong(
                    "payload", "hex digits", value.<Object>map(found -> found).orElse("nothing"));
        }
        return ByteBuffer.wrap(HexDigits.octets(string.value()));
    }

    static Optional<BigInteger> integer(JsonObject object, String name) throws CodecException {
        Optional<JsonValue> value = object.member(name);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(value.get().wholeNumber().orElseThrow(() -> wrong(name, "a whole number", value.get())));
    }

    static OptionalInt octet(JsonObject object, String name) throws CodecException {
        Optional<BigInteger> value = integer(object, name);
        if (value.isPresent() && (value.get().signum() < 0 || value.get().bitLength() > Byte.SIZE)) {
            throw wrong(name, "0 to 255", value.get());
        }
        return value.isPresent() ? OptionalInt.of(value.get().intValue()) : OptionalInt.empty();
    }

    static List<JsonValue> array(JsonValue value, String name) throws CodecException {
        if (!(value instanceof JsonArray array)) {
            throw wrong(name, "an array", value);
        }
        return array.elements();
    }

    static JsonObject object(JsonValue value, String name) throws CodecException {
        if (!(value instanceof JsonObject object)) {
            throw wrong(name, "an object", value);
        }
        return object;
    }

    static CodecException wrong(String name, String expected, Object found) {
        return new CodecException(
                0, expected + " as " + name, found instanceof JsonReal real ? real.text() : String.valueOf(found));
    }
}
