package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A cache of instrumented classes, keyed by their original class files. Thread-safe. */
public interface InstrumentedClassCache {
    /**
     * A file with this suffix, next to a cache that does not exist yet, holds classes from earlier JVMs to start from.
     */
    String EARLIER = ".earlier";

    /** A cache that is always empty. */
    InstrumentedClassCache NONE = new InstrumentedClassCache() {
        @Override
        public Optional<InstrumentedClass> find(byte[] classFile) {
            return Optional.empty();
        }

        @Override
        public void put(byte[] classFile, InstrumentedClass instrumented, long allocatedBytes) {
            // nothing is stored
        }

        @Override
        public void save() {
            // nothing to save
        }
    };

    /**
     * Opens the file read-only if it exists. Otherwise returns a cache that records classes and {@linkplain #save
     * saves} them to that file, reusing those in the {@linkplain #EARLIER earlier} file if possible. A folder holds a {@link GrowingClassCache}.
     *
     * @param cacheKey describes the options that affect instrumentation; must equal the key that the file was saved
     *     with
     * @throws IOException if the file is unreadable, damaged or has another key
     */
    static InstrumentedClassCache at(Path file, String cacheKey) throws IOException {
        if (file.toFile().isDirectory()) {
            return new GrowingClassCache(file, cacheKey);
        }
        return Files.exists(file) ? FileClassCache.open(file, cacheKey) : new RecordingClassCache(file, cacheKey);
    }

    /**
     * Loads the JDK classes that reading a cache needs. Otherwise the program would load them, and use up identity hash codes, only in
     * a JVM that has no cache.
     *
     * @throws IOException if the file can't be read
     */
    static void warmUp(File anyFile) throws IOException {
        new CacheFile(anyFile, 1).free();
    }

    /**
     * Returns a cache that looks in a read-only file of JDK classes first, and then in this one.
     *
     * @param cacheKey must equal the key that the file was saved with
     * @throws IOException if the file is missing, unreadable, damaged or has another key
     */
    default InstrumentedClassCache withJdkCache(Path jdk, String cacheKey) throws IOException {
        return new LayeredClassCache(this, FileClassCache.open(jdk, cacheKey));
    }

    /** Returns the instrumented version of a class file. The caller may modify its bytes. */
    Optional<InstrumentedClass> find(byte[] classFile);

    /**
     * Offers a newly instrumented class to the cache.
     *
     * @param allocatedBytes what instrumenting it has allocated
     */
    void put(byte[] classFile, InstrumentedClass instrumented, long allocatedBytes);

    /** How many classes have been put since the cache was last saved; 0 if it is read-only. */
    default int unsaved() {
        return 0;
    }

    /**
     * Saves the recorded classes atomically.
     *
     * @throws IOException if the file can't be written
     */
    void save() throws IOException;
}
