package dev.postage.agent.keep;

import dev.postage.agent.weave.Woven;
import java.util.Optional;

/** Woven classes for who has the key already, which takes a pass over the whole class file. */
interface ByKey {
    /** The woven form of the class with this {@link ClassKey}, which the caller owns. */
    Optional<Woven> find(long key);
}
