package dev.postage.report.document;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import dev.postage.report.verdict.Bound;
import java.io.IOException;
import java.io.Serial;

/** Reads a fixed or a relative bound. The JSON has no type tag for it, so the property {@code atMost} decides. */
final class BoundDeserializer extends StdDeserializer<Bound> {
    @Serial
    private static final long serialVersionUID = 1L;

    BoundDeserializer() {
        super(Bound.class);
    }

    // Jackson assumes that unwrapping is unsupported if this returns the same instance.
    @Override
    public JsonDeserializer<Bound> unwrappingDeserializer(NameTransformer names) {
        return new BoundDeserializer();
    }

    @Override
    public Bound deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode limit = context.readTree(parser);
        Class<? extends Bound> kind = limit.hasNonNull("atMost") ? Bound.AtMost.class : Bound.Growth.class;
        return context.readTreeAsValue(limit, kind);
    }
}
