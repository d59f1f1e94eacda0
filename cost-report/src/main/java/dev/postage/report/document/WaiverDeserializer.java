package dev.postage.report.document;

import dev.postage.report.verdict.Waiver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.util.NameTransformer;

/** Reads the waiver among the properties of a check. Jackson cannot unwrap an {@code Optional} by itself. */
final class WaiverDeserializer extends StdDeserializer<Optional<Waiver.Granted>> {
    WaiverDeserializer() {
        super(Optional.class);
    }

    @Override
    public WaiverDeserializer unwrappingDeserializer(DeserializationContext context, NameTransformer names) {
        return new WaiverDeserializer();
    }

    @Override
    public void collectAllPropertyNamesTo(Set<String> names) {
        names.addAll(List.of("waiver", "waiverReason"));
    }

    @Override
    public Optional<Waiver.Granted> deserialize(JsonParser parser, DeserializationContext context) {
        JsonNode check = context.readTree(parser);
        return check.hasNonNull("waiver")
                ? Optional.of(context.readTreeAsValue(check, Waiver.Granted.class))
                : Optional.empty();
    }
}
