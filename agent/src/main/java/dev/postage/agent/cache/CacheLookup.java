package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.util.Optional;

/** A cache that can be searched by a precomputed {@link ClassKey}, which saves hashing the class file twice. */
interface CacheLookup {
    /** Returns the instrumented class with this key. The caller may modify its bytes. */
    Optional<InstrumentedClass> find(long key);
}
