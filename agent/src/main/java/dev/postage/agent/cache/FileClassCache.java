package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A read-only cache, loaded from a file. Each class is decoded when it is looked up. Thread-safe. */
final class FileClassCache implements InstrumentedClassCache, CacheLookup {
    private final CacheFile file;
    /** A hash table with linear probing, at most half full. Offset 0 marks a free entry. */
    private final long[] keys;

    private final int[] offsets;
    private final int[] ends;
    private final int[] allocated;

    private FileClassCache(CacheFile file, int places) {
        this.file = file;
        this.keys = new long[places];
        this.offsets = new int[places];
        this.ends = new int[places];
        this.allocated = new int[places];
    }

    static FileClassCache open(Path path, String cacheKey) throws IOException {
        CacheFile file = new CacheFile(path.toFile());
        try {
            return open(file, cacheKey);
        } catch (IOException e) {
            file.free();
            throw e;
        }
    }

    private static FileClassCache open(CacheFile file, String cacheKey) throws IOException {
        if (file.part(0, Long.BYTES).key() != CacheFormat.MAGIC) {
            throw new IOException("it is not a class cache of this version of Postage");
        }
        int end = file.verify();
        CacheInput index = file.part(file.part(end - Integer.BYTES, end).number(), end);
        String found = index.text();
        if (!found.equals(cacheKey)) {
            throw new IOException("it was created for '" + found + "', not for '" + cacheKey + "'");
        }
        int number = index.number();
        FileClassCache cache = new FileClassCache(file, Integer.highestOneBit(Math.max(1, number)) * 4);
        for (int i = 0; i < number; i++) {
            cache.readEntry(index);
        }
        return cache;
    }

    private void readEntry(CacheInput index) throws IOException {
        long key = index.key();
        int place = place(key);
        keys[place] = key;
        offsets[place] = index.number();
        ends[place] = index.number();
        allocated[place] = index.number();
    }

    /** Returns the index of the key, or of the free entry where it belongs. */
    private int place(long key) {
        int mask = keys.length - 1;
        int place = (int) (key ^ (key >>> 32)) & mask;
        while (offsets[place] != 0 && keys[place] != key) {
            place = (place + 1) & mask;
        }
        return place;
    }

    @Override
    public Optional<InstrumentedClass> find(byte[] classFile) {
        return find(ClassKey.of(classFile));
    }

    @Override
    public Optional<InstrumentedClass> find(long key) {
        int place = place(key);
        if (offsets[place] == 0) {
            return Optional.empty();
        }
        try {
            CacheInput in = file.part(offsets[place], ends[place]);
            int sites = offsets[place] + in.number();
            return Optional.of(in.instrumentedClass(new CachedSites(file, sites, ends[place])));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The keys of its classes. */
    List<Long> keys() {
        List<Long> all = new ArrayList<>();
        for (int place = 0; place < keys.length; place++) {
            if (offsets[place] != 0) {
                all.add(keys[place]);
            }
        }
        return all;
    }

    /** The bytes that were allocated to instrument a class that this cache has. */
    int allocatedBytes(long key) {
        return allocated[place(key)];
    }

    /** Writes a class that this cache has to another file, without decoding it. */
    void copy(long key, CacheOutput out) throws IOException {
        int place = place(key);
        out.encoded(file.bytes(offsets[place], ends[place]));
    }

    @Override
    public void put(byte[] classFile, InstrumentedClass instrumented, long allocatedBytes) {
        // the file stays as it is, so that every JVM that reads it finds the same
    }

    @Override
    public void save() {
        // nothing to save
    }
}
