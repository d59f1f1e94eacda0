package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Where woven classes come from besides the weaver. Safe for use by several threads. */
public interface InstrumentedClassCache {
    /** Follows the name of a file that is still to be written; in the one of that name is what earlier JVMs have woven. */
    String EARLIER = ".earlier";

    /** Keeps nothing and has nothing. */
    InstrumentedClassCache NONE = new InstrumentedClassCache() {
        @Override
        public Optional<InstrumentedClass> find(byte[] classFile) {
            return Optional.empty();
        }

        @Override
        public void put(byte[] classFile, InstrumentedClass instrumented) {
            // nothing is kept
        }

        @Override
        public void save() {
            // nothing is kept
        }
    };

    /**
     * What the file holds; or, when there is no such file, a record of everything that is woven from now on, to be
     * saved there. Such a record takes what it can from the {@linkplain #EARLIER earlier} file, if that can be used.
     *
     * @param cacheKey what besides a class file decides how it is woven; must be what the file was saved with
     * @throws IOException when the file cannot be read, or is another owner's or no complete one
     */
    static InstrumentedClassCache at(Path file, String cacheKey) throws IOException {
        return Files.exists(file) ? FileClassCache.read(file, cacheKey) : new RecordingClassCache(file, cacheKey);
    }

    /**
     * These, and behind them the classes of the JDK that a file holds, which stays as it is.
     *
     * @param cacheKey as above
     * @throws IOException when there is no such file, or it cannot be used
     */
    default InstrumentedClassCache withJdkCache(Path jdk, String cacheKey) throws IOException {
        return new LayeredClassCache(this, FileClassCache.read(jdk, cacheKey));
    }

    /** The woven form of the class, which the caller owns. */
    Optional<InstrumentedClass> find(byte[] classFile);

    /** The class has been woven. */
    void put(byte[] classFile, InstrumentedClass instrumented);

    /**
     * Saves what has been recorded: the file is then complete, or not there.
     *
     * @throws IOException when it cannot be written
     */
    void save() throws IOException;
}
