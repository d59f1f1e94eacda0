package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.util.Optional;

/** Woven classes for who has the key already, which takes a pass over the whole class file. */
interface CacheLookup {
    /** The woven form of the class with this {@link ClassKey}, which the caller owns. */
    Optional<InstrumentedClass> find(long key);
}
