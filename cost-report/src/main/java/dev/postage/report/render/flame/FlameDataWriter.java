package dev.postage.report.render.flame;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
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

/**
 * The graph as the page's script reads it: each class and each method once, and four numbers for a frame.
 *
 * <p>{@code up} is how many frames one has to leave, after the one before, to get to the caller: 0 for a callee of the
 * frame before. Numbers are exact in a browser up to 2<sup>53</sup>.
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

    /** Writes it as JSON that neither ends a script element nor holds a character beyond ASCII. */
    static void write(FlameGraph graph, Writer out) throws IOException {
        JsonFactory factory = new JsonFactoryBuilder()
                .characterEscapes(new NoMarkup())
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .build();
        try (JsonGenerator json = factory.createGenerator(out)) {
            new FlameDataWriter(graph, json).write();
        }
    }

    private void write() throws IOException {
        json.writeStartObject();
        caption();
        SortedMap<MethodKey, Integer> methods = new TreeMap<>();
        for (int i = 0; i < frames.size(); i++) {
            methods.put(frames.method(i), 0);
        }
        methods(methods);
        numbers("method", i -> methods.get(frames.method(i)));
        int[] depths = depths();
        numbers("up", i -> i == 0 ? 0 : depths[i - 1] + 1L - depths[i]);
        requireExactInABrowser();
        numbers("self", frames::self);
        if (graph.comparison().isPresent()) {
            numbers("selfBefore", frames::selfBefore);
        }
        json.writeEndObject();
    }

    private void caption() throws IOException {
        Caption caption = graph.caption();
        json.writeStringField("scenario", caption.scenario());
        json.writeStringField("unit", caption.unit());
        json.writeStringField("jdk", caption.jdk());
        json.writeNumberField("messages", graph.messages());
        if (graph.comparison().isPresent()) {
            json.writeStringField("before", graph.comparison().get().before());
            json.writeStringField("after", graph.comparison().get().after());
        }
    }

    private void methods(SortedMap<MethodKey, Integer> methods) throws IOException {
        SortedMap<String, Integer> classes = new TreeMap<>();
        methods.keySet().forEach(method -> classes.put(method.className(), 0));
        number(classes);
        number(methods);
        strings("classes", classes.keySet());
        if (graph.owners().isPresent()) {
            owners(graph.owners().get(), classes.keySet());
        }
        json.writeArrayFieldStart("methods");
        for (MethodKey method : methods.keySet()) {
            String name = FrameFormatter.name(method);
            json.writeString(
                    name.substring(Math.min(name.length(), method.className().length() + 1)));
        }
        json.writeEndArray();
        json.writeArrayFieldStart("classOfMethod");
        for (MethodKey method : methods.keySet()) {
            json.writeNumber(classes.get(method.className()));
        }
        json.writeEndArray();
    }

    private void owners(Owners owners, Collection<String> classes) throws IOException {
        List<String> names = new ArrayList<>();
        json.writeArrayFieldStart("owners");
        for (OwnerStyle mark : OwnerStyle.of(owners)) {
            names.add(mark.owner());
            json.writeStartObject();
            json.writeStringField("name", mark.owner());
            json.writeStringField("letter", mark.letter());
            json.writeStringField("shade", mark.shade().label());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("ownerOfClass");
        for (String name : classes) {
            json.writeNumber(names.indexOf(owners.ownerOf(name)));
        }
        json.writeEndArray();
    }

    private static <T> void number(SortedMap<T, Integer> values) {
        int[] next = {0};
        values.replaceAll((value, number) -> next[0]++);
    }

    private void requireExactInABrowser() {
        long sum = 0;
        for (int i = 0; i < frames.size(); i++) {
            sum = Math.addExact(sum, Math.addExact(Math.absExact(frames.self(i)), Math.absExact(frames.selfBefore(i))));
        }
        if (sum > MOST) {
            throw new ArithmeticException("numbers add up to " + sum + ", but a page shows at most " + MOST
                    + " exactly: take fewer messages, or write .collapsed");
        }
    }

    private int[] depths() {
        int[] depths = new int[frames.size()];
        for (int i = 0; i < depths.length; i++) {
            depths[i] = frames.caller(i) < 0 ? 0 : depths[frames.caller(i)] + 1;
        }
        return depths;
    }

    private void strings(String name, Collection<String> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (String value : values) {
            json.writeString(value);
        }
        json.writeEndArray();
    }

    private void numbers(String name, IntToLongFunction number) throws IOException {
        json.writeArrayFieldStart(name);
        for (int i = 0; i < frames.size(); i++) {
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
