package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the program kept alive after its last delivery, or at exit if it has no delivery point. The agent's own objects are left out.
 *
 * @param types the heap after a full collection, each type once
 * @param direct the blocks of native memory; empty if they could not be tracked
 */
public record LiveMemory(List<Type> types, Optional<Size> direct) {
    /** The label of the metric for objects. */
    public static final String OBJECTS = "retained.objects";

    /** The label of the metric for their size. */
    public static final String BYTES = "retained.bytes";

    /** The label of the metric for native memory. */
    public static final String DIRECT = "retained.direct";

    /** The name of an entry among the types that repeats the interned strings, including the bytes of their arrays. */
    public static final String INTERNED = "(interned strings)";

    /**
     * The name of an entry for the stale entries of weak maps and what only they hold, which no other type includes.
     */
    public static final String STALE = "(stale entries)";

    public LiveMemory {
        types = List.copyOf(types);
    }

    /** A number of objects or blocks, and their total size in bytes. */
    public record Size(long objects, long bytes) {}

    /**
     * The instances of all classes with one name.
     *
     * @param name as {@link Class#getName} gives it
     */
    public record Type(String name, Size size) {}

    /** Writes the payload of its block. */
    void write(BlockOutput payload) {
        payload.number(types.size());
        for (Type type : types) {
            payload.text(type.name);
            write(type.size, payload);
        }
        payload.number(direct.isPresent() ? 1 : 0);
        if (direct.isPresent()) {
            write(direct.get(), payload);
        }
    }

    private static void write(Size size, BlockOutput payload) {
        payload.number(size.objects);
        payload.number(size.bytes);
    }

    /** Reads the payload of its block. */
    static LiveMemory read(BlockInput payload) throws CountsFormatException {
        List<Type> types = new ArrayList<>();
        for (int left = payload.count("live types", 3); left > 0; left--) {
            types.add(new Type(payload.text("a type name"), size(payload)));
        }
        boolean tracked = payload.number("whether direct memory was tracked") != 0;
        return new LiveMemory(types, tracked ? Optional.of(size(payload)) : Optional.empty());
    }

    private static Size size(BlockInput payload) throws CountsFormatException {
        return new Size(payload.number("live objects"), payload.number("live bytes"));
    }
}
