package dev.postage.calibration.workload.library;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Orders as JSON, with Jackson and Gson. */
final class Json {

    private Json() {}

    static Workload jacksonRead(List<Order> orders) throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        ObjectReader reader = mapper.readerFor(Order.class);
        List<byte[]> messages = Samples.map(orders, mapper::writeValueAsBytes);
        return index -> reader.<Order>readValue(messages.get(index)).id();
    }

    static Workload jacksonWrite() {
        ObjectWriter writer = new ObjectMapper().writerFor(Order.class);
        List<Order> orders = Samples.smallOrders();
        return index -> writer.writeValueAsBytes(orders.get(index)).length;
    }

    static Workload jacksonReadTree() throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        List<String> messages = Samples.map(Samples.largeOrders(), mapper::writeValueAsString);
        return index -> mapper.readTree(messages.get(index)).path("lines").size();
    }

    static Workload jacksonWriteTree() throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        List<JsonNode> trees = Samples.map(Samples.smallOrders(), mapper::valueToTree);
        return index -> mapper.writeValueAsString(trees.get(index)).length();
    }

    static Workload jacksonConvert() {
        ObjectMapper mapper = new ObjectMapper();
        List<Order> orders = Samples.smallOrders();
        return index -> mapper.convertValue(orders.get(index), Map.class).size();
    }

    static Workload jacksonStreamRead() throws Exception {
        JsonFactory factory = new JsonFactory();
        List<byte[]> messages = Samples.map(Samples.largeOrders(), new ObjectMapper()::writeValueAsBytes);
        return index -> {
            long sum = 0;
            try (JsonParser parser = factory.createParser(messages.get(index))) {
                for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                    sum += token == JsonToken.VALUE_NUMBER_INT ? parser.getLongValue() : 1;
                }
            }
            return sum;
        };
    }

    static Workload jacksonStreamWrite() {
        JsonFactory factory = new JsonFactory();
        List<Order> orders = Samples.largeOrders();
        return index -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (JsonGenerator json = factory.createGenerator(bytes)) {
                writeLines(orders.get(index), json);
            }
            return bytes.size();
        };
    }

    static Workload gsonRead() throws Exception {
        Gson gson = new Gson();
        List<String> messages = Samples.map(Samples.smallOrders(), gson::toJson);
        return index -> gson.fromJson(messages.get(index), Order.class).id();
    }

    static Workload gsonReadTree() throws Exception {
        List<String> messages = Samples.map(Samples.smallOrders(), new Gson()::toJson);
        Gson gson = new Gson();
        return index -> gson.fromJson(messages.get(index), JsonObject.class).size();
    }

    static Workload gsonWrite() {
        Gson gson = new Gson();
        List<Order> orders = Samples.largeOrders();
        return index -> gson.toJson(orders.get(index)).length();
    }

    private static void writeLines(Order order, JsonGenerator json) throws IOException {
        json.writeStartArray();
        for (Order.Line line : order.lines()) {
            json.writeStartObject();
            json.writeStringField("sku", line.sku());
            json.writeStringField("description", line.description());
            json.writeNumberField("quantity", line.quantity());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
