package dev.postage.codec.amqp.cli;

import dev.postage.codec.json.JsonArray;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonString;
import dev.postage.codec.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/**
 * Prints the result of {@code inspect} as indented text, with one line per field or entry. The type is shown if more
 * than one is possible.
 */
final class TreePrinter {
    private static final int STEP = 2;
    private static final int COLUMN = 6;

    private final StringBuilder text = new StringBuilder();

    private TreePrinter() {}

    static String of(JsonObject answer) {
        TreePrinter tree = new TreePrinter();
        tree.members(answer, 0);
        return tree.text.toString().stripTrailing();
    }

    private void members(JsonObject answer, int indent) {
        for (Map.Entry<String, JsonValue> member : answer.members().entrySet()) {
            switch (member.getKey()) {
                case "ok" -> {}
                case "sections" -> sections((JsonArray) member.getValue(), indent);
                case "frames" -> ((JsonArray) member.getValue()).elements().forEach(each -> frame((JsonObject) each));
                default -> named(member.getKey(), member.getValue(), indent);
            }
        }
    }

    private void frame(JsonObject frame) {
        String channel =
                frame.member("channel").map(number -> ", channel " + number).orElse("");
        line(JsonResults.text(frame, "name") + " at " + JsonResults.text(frame, "offset") + channel, 0);
        frame.member("protocol").ifPresent(protocol -> named("protocol", protocol, STEP));
        frame.member("fields").ifPresent(fields -> members((JsonObject) fields, STEP));
        if (frame.members().get("message") instanceof JsonObject message) {
            line("message", STEP);
            members(message, 2 * STEP);
        }
    }

    private void sections(JsonArray sections, int indent) {
        line("sections", indent);
        for (JsonValue section : sections.elements()) {
            JsonObject object = (JsonObject) section;
            text.append(" ".repeat(indent));
            column(JsonResults.text(object, "offset"));
            column(JsonResults.text(object, "length"));
            line(JsonResults.text(object, "name"), 1);
        }
    }

    private void column(String number) {
        text.append(" ".repeat(Math.max(0, COLUMN - number.length())))
                .append(number)
                .append(' ');
    }

    private void named(String name, JsonValue value, int indent) {
        if (value instanceof JsonObject object
                && object.member("type").isEmpty()
                && object.member("error").isEmpty()) {
            line(name, indent);
            for (Map.Entry<String, JsonValue> member : object.members().entrySet()) {
                named(member.getKey(), member.getValue(), indent + STEP);
            }
        } else if (value instanceof JsonArray array && !isNumbers(array)) {
            line(name, indent);
            elements(array, indent + STEP);
        } else {
            lineOf(name + ": ", value, indent);
        }
    }

    private static boolean isNumbers(JsonArray array) {
        for (JsonValue element : array.elements()) {
            if (element instanceof JsonObject || element instanceof JsonArray) {
                return false;
            }
        }
        return true;
    }

    private void elements(JsonArray array, int indent) {
        for (JsonValue element : array.elements()) {
            element(element, indent);
        }
    }

    private void element(JsonValue element, int indent) {
        if (element instanceof JsonArray pair && pair.elements().size() == 2) {
            lineOf(words(pair.elements().get(0)) + ": ", pair.elements().get(1), indent);
            return;
        }
        JsonValue key = element instanceof JsonObject object ? object.members().get("key") : null;
        lineOf(key == null ? "" : words(key) + ": ", element, indent);
    }

    private void lineOf(String prefix, JsonValue value, int indent) {
        line(prefix + words(value), indent);
        if (value instanceof JsonObject object) {
            JsonValue descriptor = object.members().get("descriptor");
            if (descriptor != null) {
                lineOf("descriptor ", descriptor, indent + STEP);
            }
            JsonValue inner = object.members().get("value");
            if (inner instanceof JsonArray array && !isNumbers(array)) {
                elements(array, indent + STEP);
            } else if (inner instanceof JsonObject nested) {
                lineOf("", nested, indent + STEP);
            }
        }
    }

    /** A value in one line: its type and, unless it is made of others, itself. */
    private static String words(JsonValue value) {
        if (!(value instanceof JsonObject object)) {
            return value instanceof JsonString string ? string.value() : value.toString();
        }
        if (object.member("error").isPresent()) {
            return "at " + object.members().get("offset") + ": " + JsonResults.text(object, "error");
        }
        JsonValue inner = object.members().get("value");
        boolean flat = !(inner instanceof JsonObject) && !(inner instanceof JsonArray array && !isNumbers(array));
        JsonValue elementType = object.members().get("of");
        String of = elementType == null ? "" : " of " + object.members().get("count") + " " + words(elementType);
        return JsonResults.text(object, "type") + of + (flat ? " " + words(inner) : "");
    }

    /** Messages come from anywhere: what could steer a terminal is shown as an escape. */
    private void line(String words, int indent) {
        text.append(" ".repeat(indent));
        if (hasControl(words)) {
            appendEscaped(words);
        } else {
            text.append(words);
        }
        text.append('\n');
    }

    /** Every control character is in Latin-1, whose bytes are much quicker to search than a string. */
    private static boolean hasControl(String words) {
        for (byte c : words.getBytes(StandardCharsets.ISO_8859_1)) {
            if (Character.isISOControl(c & 0xff)) {
                return true;
            }
        }
        return false;
    }

    private void appendEscaped(String words) {
        for (int i = 0; i < words.length(); i++) {
            char c = words.charAt(i);
            if (Character.isISOControl(c)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                text.append(c);
            }
        }
    }
}
