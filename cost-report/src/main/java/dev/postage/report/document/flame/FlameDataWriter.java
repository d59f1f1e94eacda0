package dev.postage.report.document.flame;

import dev.postage.report.cost.Owners;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.io.Serial;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Writes the JSON that the script of the HTML page reads: each class and method once, and four numbers for each frame.
 *
 * <p>{@code up} is the number of levels from the previous frame back to this frame's caller: 0 if the previous frame is
 * the caller. Browsers hold numbers exactly up to 2<sup>53</sup>.
 */
final class FlameDataWriter {
    private static final long MOST = (1L << 53) - 1;

    private final Frames frames;
    private final FlameGraph graph;
    private final JsonGenerator json;

    private FlameDataWriter(FlameGraph graph, JsonGenerator json) {
        this.graph = graph;
        this.frames = Frames.of(graph);
        this.json = json;
    }

    /** Writes pure ASCII that is safe inside a script element. */
    static void write(FlameGraph graph, Writer out) throws IOException {
        JsonFactory factory = JsonFactory.builder()
                .characterEscapes(new NoMarkup())
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .build();
        try (JsonGenerator json = factory.createGenerator(ObjectWriteContext.empty(), out)) {
            new FlameDataWriter(graph, json).write();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private void write() {
        json.writeStartObject();
        caption();
        SortedMap<MethodKey, Integer> methods = new TreeMap<>();
        for (int i = 0; i < frames.size(); i++) {
            methods.put(frames.method(i), 0);
        }
        methods(methods);
        numbers("method", frames.size(), i -> methods.get(frames.method(i)));

        numbers("up", frames.size(), i -> i == 0 ? 0 : frames.depth(i - 1) + 1L - frames.depth(i));
        requireExactInABrowser();
        numbers("self", frames.size(), frames::self);
        if (graph.comparison().isPresent()) {
            numbers("selfBefore", frames.size(), frames::selfBefore);
        }
        json.writeEndObject();
    }

    private void caption() {
        Caption caption = graph.caption();
        json.writeStringProperty("scenario", caption.scenario());
        json.writeStringProperty("unit", caption.unit());
        if (graph.metric().type().isTime()) {
            json.writeBooleanProperty("nanoseconds", true);
        }
        json.writeStringProperty("jdk", caption.jdk());
        json.writeNumberProperty("messages", graph.messages());
        if (graph.comparison().isPresent()) {
            json.writeStringProperty("before", graph.comparison().get().before());
            json.writeStringProperty("after", graph.comparison().get().after());
        }
    }

    private void methods(SortedMap<MethodKey, Integer> methods) {
        SortedMap<String, Integer> classes = new TreeMap<>();
        methods.keySet().forEach(method -> classes.put(method.className(), 0));
        number(classes);
        number(methods);
        strings("classes", classes.keySet());
        if (graph.ownership().owners().isPresent()) {
            owners(graph.ownership().owners().get(), List.copyOf(classes.keySet()));
        }
        List<MethodKey> sorted = List.copyOf(methods.keySet());
        strings("methods", sorted.stream().map(FlameDataWriter::withoutClass).toList());
        numbers("classOfMethod", sorted.size(), i -> classes.get(sorted.get(i).className()));
        numbers("isCode", sorted.size(), i -> OwnFrames.isCode(sorted.get(i)) ? 1 : 0);
        if (graph.ownership().own().isPresent()) {
            ownCode(graph.ownership().own().get(), List.copyOf(classes.keySet()));
        }
    }

    private static String withoutClass(MethodKey method) {
        String name = FrameFormatter.name(method);
        return name.substring(Math.min(name.length(), method.className().length() + 1));
    }

    private void ownCode(OwnFrames own, List<String> classes) {
        numbers("isOwnClass", classes.size(), i -> own.contains(classes.get(i)) ? 1 : 0);
        json.writeBooleanProperty("ownIsGuessed", own.guessed());
    }

    private void owners(Owners owners, List<String> classes) {
        List<String> names = new ArrayList<>();
        json.writeArrayPropertyStart("owners");
        for (FrameStyle style : FrameStyle.ofOwners(owners)) {
            names.add(style.label());
            json.writeStartObject();
            json.writeStringProperty("name", style.label());
            json.writeStringProperty("letter", style.mark());
            json.writeStringProperty("shade", style.colour().label());
            json.writeEndObject();
        }
        json.writeEndArray();
        numbers("ownerOfClass", classes.size(), i -> names.indexOf(owners.ownerOf(classes.get(i))));
    }

    /** Replaces each value with the index of its key. */
    private static <T> void number(SortedMap<T, Integer> values) {
        int[] next = {0};
        values.replaceAll((_, _) -> next[0]++);
    }

    private void requireExactInABrowser() {
        long sum = 0;
        for (int i = 0; i < frames.size(); i++) {
            sum = Math.addExact(sum, Math.addExact(Math.absExact(frames.self(i)), Math.absExact(frames.selfBefore(i))));
        }
        if (sum > MOST) {
            throw new ArithmeticException("the counts add up to " + sum + ", but an HTML page is only exact up to "
                    + MOST + ". Measure fewer messages, or write a .collapsed file");
        }
    }

    private void strings(String name, Collection<String> values) {
        json.writeArrayPropertyStart(name);
        for (String value : values) {
            json.writeString(value);
        }
        json.writeEndArray();
    }

    private void numbers(String name, int size, IntToLongFunction number) {
        json.writeArrayPropertyStart(name);
        for (int i = 0; i < size; i++) {
            json.writeNumber(number.applyAsLong(i));
        }
        json.writeEndArray();
    }

    /** Escapes what could be taken for a tag or a comment. */
    private static final class NoMarkup extends CharacterEscapes {
        @Serial
        private static final long serialVersionUID = 1;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] escapes = standardAsciiEscapesForJSON();
            escapes['<'] = ESCAPE_STANDARD;
            escapes['>'] = ESCAPE_STANDARD;
            escapes['&'] = ESCAPE_STANDARD;
            return escapes;
        }

        @Override
        public SerializableString getEscapeSequence(int character) {
            return new SerializedString(String.format("\\u%04x", character));
        }
    }
}
