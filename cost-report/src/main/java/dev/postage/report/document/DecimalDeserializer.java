package dev.postage.report.document;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;

/** Reads decimal numbers, and rejects those like {@code 1e999999} that would be huge once written out. */
final class DecimalDeserializer extends JsonDeserializer<BigDecimal> {
    private static final int MAX_DIGITS = 40;

    @Override
    public BigDecimal deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode node = context.readTree(parser);
        BigDecimal number = node.isNumber() ? node.decimalValue() : BigDecimal.ZERO;
        if (!node.isNumber() || number.precision() > MAX_DIGITS || Math.abs((long) number.scale()) > MAX_DIGITS) {
            throw JsonMappingException.from(parser, "a number of at most " + MAX_DIGITS + " digits");
        }
        return number;
    }
}
