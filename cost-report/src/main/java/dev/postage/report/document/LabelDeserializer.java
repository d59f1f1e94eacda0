package dev.postage.report.document;

import dev.postage.report.cost.Cause;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;

/**
 * Reads values that are written as their labels.
 *
 * @param <T> what a label stands for
 */
final class LabelDeserializer<T> extends ValueDeserializer<T> {
    private static final String ANY_METRIC =
            Stream.of(MetricType.values()).map(MetricType::syntax).collect(Collectors.joining(", ", "one of ", ""));

    private final String expected;
    private final Function<String, Optional<T>> labelled;

    private LabelDeserializer(String expected, Function<String, Optional<T>> labelled) {
        this.expected = expected;
        this.labelled = labelled;
    }

    static LabelDeserializer<Measure> measures() {
        return new LabelDeserializer<>(ANY_METRIC, Measure::labelled);
    }

    static LabelDeserializer<MetricId> metrics() {
        return new LabelDeserializer<>(ANY_METRIC, MetricId::parse);
    }

    /** Reads causes. Unknown ones are accepted, because a later release may know more. */
    static LabelDeserializer<Cause> causes() {
        return new LabelDeserializer<>(
                "text",
                label -> Stream.of(Cause.values())
                        .filter(cause -> cause.label().equals(label))
                        .findFirst()
                        .or(() -> Optional.of(Cause.UNKNOWN)));
    }

    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) {
        Optional<T> value =
                parser.hasToken(JsonToken.VALUE_STRING) ? labelled.apply(parser.getString()) : Optional.empty();
        return value.orElseThrow(() -> DatabindException.from(parser, expected));
    }
}
