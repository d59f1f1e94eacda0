package dev.postage.report.bench;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Everything one command has measured, as the document {@code postage-throughput-1.schema.json} describes.
 *
 * @param schema version of the document
 * @param complete whether all planned runs finished
 * @param conditions what the results depend on
 * @param scenarios in the order they were measured in, at least one
 */
public record Results(int schema, boolean complete, Conditions conditions, List<ScenarioThroughput> scenarios) {
    /** The only schema version so far. */
    public static final int SCHEMA = 1;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .changeDefaultNullHandling(_ -> JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL))
            .withConfigOverride(Optional.class, type -> type.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.SET)))
            .build();

    public Results {
        scenarios = List.copyOf(scenarios);
    }

    /** The results as JSON. */
    public String json() {
        return JSON.writeValueAsString(this) + "\n";
    }

    /**
     * Reads a document.
     *
     * @throws JacksonException if the text does not follow this schema; the message gives the position
     */
    public static Results read(String json) {
        return JSON.readValue(json, Results.class);
    }
}
