package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.instrument.ahead.CountingSwitch;
import dev.postage.agent.instrument.ahead.SwitchedClass;
import dev.postage.agent.instrument.classfile.ClassOutliner;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the jar of {@link StartupClasses}, uncompressed. Its comment is the CRC-32 with which every cached file ends.
 *
 * <p>The agent's own data precede the archive: a magic number and the start and end of the index; the original bytes and the sites of each class;
 * and the index. That has the cache key, the number of classes, and for each its name, the offsets of its bytes, of its sites and of their
 * end, and its {@linkplain ClassOutliner outline} in the {@link CacheFormat}. Thread-safe.
 */
public final class StartupJarWriter {
    private final Path file;
    private final String cacheKey;
    private final List<Item> items = new ArrayList<>();

    /** @param cacheKey describes the options that affect instrumentation */
    public StartupJarWriter(Path file, String cacheKey) {
        this.file = file;
        this.cacheKey = cacheKey;
    }

    /** @param original the class file before instrumentation, with the counters of the instrumented one */
    private record Item(String className, InstrumentedClass original, InstrumentedClass instrumented) {}

    /** Adds a class of {@code java.base} that the JVM had loaded before the agent started. */
    public synchronized void add(String className, byte[] classFile, InstrumentedClass instrumented) {
        items.add(
                new Item(className, instrumented.describing(CountingSwitch.addTo(className, classFile)), instrumented));
    }

    /**
     * Writes the jar, unless this JDK would not tell the agent about it.
     *
     * @throws IOException if the file can't be written
     */
    public synchronized void save() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        List<Item> included = new ArrayList<>();
        boolean usable = false;
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Item item : items) {
                SwitchedClass switched = new SwitchedClass(
                        item.original.classFile(), item.instrumented.withClassNumber(included.size()));
                if (switched.classFile().isPresent()) {
                    store(jar, item.className + ".class", switched.classFile().get());
                    included.add(item);
                    usable |= switched.takesJar();
                }
            }
            jar.setComment(" ".repeat(CacheFormat.CHECKSUM));
        }
        if (usable) {
            write(included, bytes.toByteArray());
        }
    }

    private static void store(ZipOutputStream jar, String name, byte[] content) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        jar.putNextEntry(entry);
        jar.write(content);
    }

    private void write(List<Item> included, byte[] archive) throws IOException {
        ByteArrayOutputStream classes = new ByteArrayOutputStream();
        ByteArrayOutputStream index = new ByteArrayOutputStream();
        describe(included, new CacheOutput(classes), new CacheOutput(index));
        try (OutputStream stream = new FileOutputStream(file.toFile())) {
            CacheOutput out = new CacheOutput(stream);
            out.key(StartupClasses.MAGIC);
            out.number(StartupClasses.HEADER + classes.size());
            out.number(StartupClasses.HEADER + classes.size() + index.size());
            out.encoded(classes.toByteArray());
            out.encoded(index.toByteArray());
            out.encoded(Arrays.copyOf(archive, archive.length - CacheFormat.CHECKSUM));
            out.checksum();
        }
    }

    private void describe(List<Item> included, CacheOutput classes, CacheOutput index) throws IOException {
        index.text(cacheKey);
        index.number(included.size());
        for (Item item : included) {
            index.text(item.className);
            index.number(StartupClasses.HEADER + classes.size());
            classes.encoded(item.original.classFile());
            index.number(StartupClasses.HEADER + classes.size());
            classes.sites(item.instrumented.sites().sites());
            index.number(StartupClasses.HEADER + classes.size());
            index.withoutSites(item.instrumented.describing(ClassOutliner.outline(item.original.classFile())));
        }
        classes.flush();
        index.flush();
    }
}
