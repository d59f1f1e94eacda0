package dev.postage.agent.cache;

import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.instrument.InstrumentedClass;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Collects instrumented classes and writes them to a file at exit. Classes that it takes from an earlier cache are
 * written again, so the new file holds exactly what this program loaded.
 *
 * <p>The counts must not depend on what the earlier cache has. A garbage collection clears weak references and so changes what the
 * program does, so taking a class from there allocates as much as instrumenting it did.
 */
final class RecordingClassCache implements InstrumentedClassCache, CacheLookup {
    private final Path file;
    private final String cacheKey;
    private final Optional<FileClassCache> earlier;

    /** In the order of their keys. Two JVMs load the same classes in different orders, but must write the same file. */
    private final List<Item> items = new ArrayList<>();

    private int unsaved;

    RecordingClassCache(Path file, String cacheKey) {
        this(
                file,
                cacheKey,
                earlier(file.resolveSibling(file.getFileName() + InstrumentedClassCache.EARLIER), cacheKey));
    }

    RecordingClassCache(Path file, String cacheKey, Optional<FileClassCache> earlier) {
        this.file = file;
        this.cacheKey = cacheKey;
        this.earlier = earlier;
        // initialising these classes later would take some of the program's identity hash codes
        var unused = new Item(0, null, 0);
        Ballast.allocate(0);
    }

    /**
     * Opens an earlier cache file, if there is one. An unusable file is ignored silently: that only costs time, and
     * whoever put it there has already checked it.
     */
    static Optional<FileClassCache> earlier(Path file, String cacheKey) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(FileClassCache.open(file, cacheKey));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<InstrumentedClass> find(byte[] classFile) {
        return earlier.isEmpty() ? Optional.empty() : find(ClassKey.of(classFile));
    }

    @Override
    public Optional<InstrumentedClass> find(long key) {
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        long before = PostageThreads.allocatedBytes();
        Optional<InstrumentedClass> found = earlier.get().find(key);
        if (found.isPresent()) {
            int instrumenting = earlier.get().allocatedBytes(key);
            Ballast.allocate(instrumenting - (PostageThreads.allocatedBytes() - before));
            add(new Item(key, null, instrumenting));
        }
        return found;
    }

    @Override
    public void put(byte[] classFile, InstrumentedClass instrumented, long allocatedBytes) {
        add(new Item(ClassKey.of(classFile), instrumented, (int) Math.min(allocatedBytes, Integer.MAX_VALUE)));
    }

    /** Carries a class of the earlier cache over to the new file. */
    void keep(long key) {
        add(new Item(key, null, 0));
    }

    private synchronized void add(Item item) {
        int found = Collections.binarySearch(items, item);
        items.add(found < 0 ? -found - 1 : found, item);
        unsaved += item.instrumented == null ? 0 : 1;
    }

    @Override
    public synchronized int unsaved() {
        return unsaved;
    }

    private synchronized List<Item> recorded() {
        unsaved = 0;
        return new ArrayList<>(items);
    }

    @Override
    public void save() throws IOException {
        // the forks of a build may end at the same time, and the last one to finish wins
        Path part = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        try {
            try (FileOutputStream out = new FileOutputStream(part.toFile())) {
                // a copy, because writing loads classes and so adds to the list
                write(recorded(), new CacheOutput(out));
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void write(List<Item> recorded, CacheOutput out) throws IOException {
        out.key(CacheFormat.MAGIC);
        int[] offsets = new int[recorded.size() + 1];
        for (int i = 0; i < recorded.size(); i++) {
            offsets[i] = out.size();
            write(recorded.get(i), out);
        }
        int index = out.size();
        offsets[recorded.size()] = index;
        out.text(cacheKey);
        out.number(recorded.size());
        for (int i = 0; i < recorded.size(); i++) {
            out.key(recorded.get(i).key);
            out.number(offsets[i]);
            out.number(offsets[i + 1]);
            out.number(recorded.get(i).allocatedBytes);
        }
        out.number(index);
        out.checksum();
    }

    private void write(Item item, CacheOutput out) throws IOException {
        if (item.instrumented == null) {
            earlier.orElseThrow().copy(item.key, out);
        } else {
            out.instrumentedClass(item.instrumented);
        }
    }

    /** @param instrumented null for a class of the earlier cache */
    private record Item(long key, InstrumentedClass instrumented, int allocatedBytes) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return Long.compare(key, other.key);
        }
    }
}
