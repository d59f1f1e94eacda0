package dev.postage.codec.json;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * A JSON object, with unique member names.
 *
 * @param members in source order, which does not affect equality. The map is not copied, since a command may build
 *     millions of objects, so the caller must not change it afterwards
 */
public record JsonObject(Map<String, JsonValue> members) implements JsonValue {
    public JsonObject {
        members = Collections.unmodifiableMap(members);
    }

    /** Creates an object with one member. */
    public static JsonObject of(String name, JsonValue value) {
        return new JsonObject(Map.of(name, value));
    }

    /** The member with this name. */
    public Optional<JsonValue> member(String name) {
        return Optional.ofNullable(members.get(name));
    }

    @Override
    public String toString() {
        return JsonWriter.write(this);
    }
}
