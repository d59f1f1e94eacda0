package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.instrument.ahead.CountingSwitch;
import dev.postage.agent.instrument.classfile.ClassOutliner;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;

/**
 * The classes of {@code java.base} that this JVM has loaded from a jar of {@link StartupJarWriter}. They were instrumented ahead of
 * time, so the agent only has to switch them on. Retransforming them would take longer than all the rest of its start. Thread-safe.
 *
 * <p>The jar is passed with {@code --patch-module}. A JVM that the user starts, or one with another agent or unusual
 * options, retransforms these classes instead.
 */
public final class StartupClasses {
    static final long MAGIC = 0x504f535453544152L;

    /** The bytes of the magic number and the two offsets that follow it. */
    static final int HEADER = Long.BYTES + 2 * Integer.BYTES;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /** By internal name. */
    private final Map<String, Entry> byName = new HashMap<>();

    private final List<InstrumentedClass> usable = new ArrayList<>();

    /**
     * Reads the jar that the JVM was started with, if any.
     *
     * @param cacheKey describes the options that affect instrumentation. If the jar was written with others, none of its classes is usable
     * @throws IOException if the jar is unreadable or damaged
     */
    public StartupClasses(String cacheKey) throws IOException {
        Optional<Field> jar = field(CountingSwitch.PATCH);
        if (jar.isPresent()
                && UNSAFE.getReference(VM.class, UNSAFE.staticFieldOffset(jar.get())) instanceof String patch) {
            read(new File(patch.substring(patch.indexOf('=') + 1, patch.indexOf(File.pathSeparatorChar))), cacheKey);
        }
    }

    private static Optional<Field> field(String name) {
        for (Field field : VM.class.getDeclaredFields()) {
            if (field.getName().equals(name)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    private void read(File path, String cacheKey) throws IOException {
        CacheInput header = new CacheFile(path, HEADER).part(0, HEADER);
        if (header.key() != MAGIC) {
            throw new IOException(path + " is not a jar of startup classes, which must come first in --patch-module");
        }
        int indexStart = header.number();
        int indexEnd = header.number();
        CacheFile jar = new CacheFile(path, indexEnd);
        CacheInput index = jar.part(indexStart, indexEnd);
        boolean sameOptions = index.text().equals(cacheKey);
        for (int left = index.number(); left > 0; left--) {
            String name = index.text();
            int start = index.number();
            int sites = index.number();
            InstrumentedClass outline = index.instrumentedClass(new CachedSites(jar, sites, index.number()));
            byName.put(name, new Entry(outline, jar, start, sites));
            if (sameOptions) {
                usable.add(outline);
            }
        }
    }

    /** A class, and where its original bytes are. */
    private record Entry(InstrumentedClass outline, CacheFile jar, int start, int end) {}

    /** The usable classes, each with only its {@linkplain ClassOutliner outline}. The position of each is the class number that its code has. */
    public List<InstrumentedClass> all() {
        return usable;
    }

    /** One of {@link #all} by its internal name. */
    public Optional<InstrumentedClass> find(String className) {
        Entry known = usable.isEmpty() ? null : byName.get(className);
        return known == null ? Optional.empty() : Optional.of(known.outline);
    }

    /**
     * Returns the original of a class file that comes from the jar, and any other as it is, such as one that another agent has redefined.
     *
     * @throws UncheckedIOException if the jar is damaged
     */
    public byte[] original(String className, byte[] classFile) {
        return byName.containsKey(className) && hasSwitch(classFile) ? original(className) : classFile;
    }

    /**
     * Returns the original of a class of the jar.
     *
     * @throws UncheckedIOException if the jar is damaged
     */
    public byte[] original(String className) {
        Entry known = byName.get(className);
        try {
            return known.jar.bytes(known.start, known.end);
        } catch (IOException e) {
            throw new UncheckedIOException("the jar of startup classes is damaged", e);
        }
    }

    private static boolean hasSwitch(byte[] classFile) {
        char[] name = CountingSwitch.ON.toCharArray();
        int matched = 0;
        // the name's first letter occurs only once in it
        for (int i = 0; i < classFile.length && matched < name.length; i++) {
            matched = classFile[i] == name[matched] ? matched + 1 : classFile[i] == name[0] ? 1 : 0;
        }
        return matched == name.length;
    }

    /** Makes the usable classes run their instrumented code. Their counters must have been reserved. */
    public void switchOn() {
        if (!usable.isEmpty()) {
            UNSAFE.putBooleanVolatile(
                    VM.class, UNSAFE.staticFieldOffset(field(CountingSwitch.ON).orElseThrow()), true);
        }
    }
}
