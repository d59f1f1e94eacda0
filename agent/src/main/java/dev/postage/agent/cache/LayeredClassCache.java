package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.io.IOException;
import java.util.Optional;

/** Combines a program's own cache with the read-only cache of JDK classes that all programs share. */
final class LayeredClassCache implements InstrumentedClassCache {
    private final InstrumentedClassCache program;
    private final FileClassCache jdk;

    LayeredClassCache(InstrumentedClassCache program, FileClassCache jdk) {
        this.program = program;
        this.jdk = jdk;
    }

    @Override
    public Optional<InstrumentedClass> find(byte[] classFile) {
        long key = ClassKey.of(classFile);
        Optional<InstrumentedClass> found = jdk.find(key);
        if (found.isPresent()) {
            return found;
        }
        return program instanceof CacheLookup cache ? cache.find(key) : program.find(classFile);
    }

    @Override
    public void put(byte[] classFile, InstrumentedClass instrumented, long allocatedBytes) {
        program.put(classFile, instrumented, allocatedBytes);
    }

    @Override
    public int unsaved() {
        return program.unsaved();
    }

    @Override
    public void save() throws IOException {
        program.save();
    }
}
