package dev.postage.codec.amqp.cli;

import dev.postage.codec.amqp.convert.MqttPublish;
import dev.postage.codec.amqp.convert.MqttText;
import dev.postage.codec.amqp.convert.OctetString;
import dev.postage.codec.amqp.convert.UserProperty;
import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.json.JsonArray;
import dev.postage.codec.json.JsonException;
import dev.postage.codec.json.JsonInteger;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonReader;
import dev.postage.codec.json.JsonString;
import dev.postage.codec.json.JsonValue;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** MQTT 5 publishes as JSON objects. */
final class MqttJson {
    private static final String EXPIRY = "Message-Expiry-Interval";
    private static final String USER = "User-Property";

    private MqttJson() {}

    static JsonObject write(MqttPublish publish) {
        Map<String, JsonValue> properties = new LinkedHashMap<>();
        for (MqttText name : MqttText.values()) {
            Optional.ofNullable(publish.texts().get(name))
                    .ifPresent(text -> properties.put(name.label(), BytesJson.octets(text)));
        }
        publish.expirySeconds().ifPresent(seconds -> properties.put(EXPIRY, JsonInteger.of(seconds)));
        if (!publish.userProperties().isEmpty()) {
            properties.put(
                    USER,
                    new JsonArray(publish.userProperties().stream()
                            .<JsonValue>map(
                                    pair -> JsonArray.of(BytesJson.octets(pair.name()), BytesJson.octets(pair.value())))
                            .toList()));
        }
        Map<String, JsonValue> members = new LinkedHashMap<>();
        members.put("qos", JsonInteger.of(publish.qos()));
        members.put("topic", BytesJson.octets(publish.topic()));
        members.put("payload", BytesJson.payload(publish.payload()));
        members.put("props", new JsonObject(properties));
        return new JsonObject(members);
    }

    static MqttPublish read(String line) throws CodecException, JsonException {
        JsonObject object = BytesJson.object(JsonReader.readLine(line), "publish");
        JsonObject properties = BytesJson.object(object.member("props").orElse(new JsonObject(Map.of())), "props");
        Map<MqttText, OctetString> texts = new EnumMap<>(MqttText.class);
        for (MqttText name : MqttText.values()) {
            Optional<JsonValue> text = properties.member(name.label());
            if (text.isPresent()) {
                texts.put(name, BytesJson.octets(text.get(), name.label()));
            }
        }
        return new MqttPublish(
                BytesJson.octet(object, "qos").orElse(0),
                BytesJson.octets(object.member("topic").orElse(new JsonString("")), "topic"),
                texts,
                expiry(properties),
                userProperties(properties),
                BytesJson.payload(object));
    }

    private static OptionalLong expiry(JsonObject properties) throws CodecException {
        Optional<BigInteger> seconds = BytesJson.integer(properties, EXPIRY);
        if (seconds.isPresent() && (seconds.get().signum() < 0 || seconds.get().bitLength() > Integer.SIZE)) {
            throw BytesJson.wrong(EXPIRY, "0 to 4294967295", seconds.get());
        }
        return seconds.isPresent() ? OptionalLong.of(seconds.get().longValue()) : OptionalLong.empty();
    }

    private static List<UserProperty> userProperties(JsonObject properties) throws CodecException {
        List<UserProperty> pairs = new ArrayList<>();
        for (JsonValue pair : BytesJson.array(properties.member(USER).orElse(JsonArray.of()), USER)) {
            List<JsonValue> parts = BytesJson.array(pair, USER);
            if (parts.size() != 2) {
                throw BytesJson.wrong(USER, "[name, value]", pair);
            }
            pairs.add(new UserProperty(BytesJson.octets(parts.get(0), USER), BytesJson.octets(parts.get(1), USER)));
        }
        return pairs;
    }
}
