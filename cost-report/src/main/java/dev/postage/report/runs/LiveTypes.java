package dev.postage.report.runs;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The live objects of one run by type, named as in source code and without the numbers of generated classes. */
record LiveTypes(Map<String, Size> sizes) {
    static final Size NONE = new Size(0, 0);

    private static final Map<String, String> PRIMITIVES = Map.of(
            "Z", "boolean", "B", "byte", "C", "char", "S", "short", "I", "int", "J", "long", "F", "float", "D",
            "double");

    /** The agent has subtracted what it and the test harness hold, but not what they were working on at that moment. */
    private static final Pattern HARNESS =
            Pattern.compile("java\\.lang\\.Postage|dev\\.postage\\.(agent\\.|junit\\.[A-Z])|org\\.junit\\.");

    private static final String STRING = "java.lang.String";
    private static final String BYTES = "byte[]";

    /** An empty string and its array. */
    private static final long SMALLEST_STRING_BYTES = 40;

    private static final List<String> JDK = List.of("java.", "jdk.", "sun.");

    static LiveTypes of(LiveMemory memory) {
        Map<String, Size> sizes = new HashMap<>();
        for (LiveMemory.Type type : memory.types()) {
            String name = GeneratedClassNames.normalised(sourceName(type.name()));
            if (!HARNESS.matcher(name).lookingAt() && !name.equals(LiveMemory.STALE)) {
                sizes.merge(name, type.size(), LiveTypes::sum);
            }
        }
        return new LiveTypes(sizes);
    }

    /**
     * These types without the strings that a smaller run had not interned yet. JDK 17 interns the literals of a method when it
     * compiles it, so they keep appearing long after the start.
     */
    LiveTypes withoutStringsInternedSince(LiveTypes smaller) {
        Map<String, Size> rest = new HashMap<>(sizes);
        rest.remove(LiveMemory.INTERNED);
        Size interned = minus(of(LiveMemory.INTERNED), smaller.of(LiveMemory.INTERNED));
        // the table's count includes dead strings, but its size does not
        long live = Math.min(interned.objects(), interned.bytes() / SMALLEST_STRING_BYTES);
        long strings = Math.min(live, of(STRING).objects() - smaller.of(STRING).objects());
        if (strings > 0 && smaller.sizes.containsKey(LiveMemory.INTERNED)) {
            long ownBytes = strings * (of(STRING).bytes() / of(STRING).objects());
            rest.put(STRING, minus(of(STRING), new Size(strings, ownBytes)));
            rest.put(BYTES, minus(of(BYTES), new Size(strings, interned.bytes() * strings / live - ownBytes)));
        }
        return new LiveTypes(rest);
    }

    Size of(String type) {
        return sizes.getOrDefault(type, NONE);
    }

    /** How the instances of a type grew from a run with this many fewer messages to this one. */
    Growth growthSince(LiveTypes smaller, String type, long messages) {
        return Growth.between(smaller.of(type), of(type), messages, isCommon(type));
    }

    /** Whether the instances of a type differ in size. */
    static boolean hasVariableSize(String type) {
        return type.endsWith("[]") || type.equals("java.lang.Class") || type.equals("jdk.internal.vm.StackChunk");
    }

    /** Whether a type is a primitive array or one of the JDK's, of which loading and linking leave some instances behind. */
    private static boolean isCommon(String type) {
        return (type.indexOf('.') < 0 && type.endsWith("[]")) || JDK.stream().anyMatch(type::startsWith);
    }

    private static Size sum(Size one, Size other) {
        return new Size(one.objects() + other.objects(), one.bytes() + other.bytes());
    }

    private static Size minus(Size one, Size other) {
        return new Size(one.objects() - other.objects(), one.bytes() - other.bytes());
    }

    private static String sourceName(String name) {
        int dimensions = name.lastIndexOf('[') + 1;
        if (dimensions == 0) {
            return name;
        }
        String element = name.substring(dimensions);
        String type = element.endsWith(";")
                ? element.substring(1, element.length() - 1)
                : PRIMITIVES.getOrDefault(element, element);
        return type + "[]".repeat(dimensions);
    }
}
