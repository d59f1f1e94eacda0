package dev.postage.agent.boot;

import java.lang.ref.WeakReference;

/** An entry of {@link PostageOwners}. */
final class PostageOwned extends WeakReference<Object> {

    final int hash;
    final PostageRequest owner;

    /** Whether the entry lapses when its request finishes. */
    final boolean untilFinished;

    /** The next object in the same bucket. */
    PostageOwned next;

    /** The next entry for the same object, which is waiting behind this one. */
    PostageOwned behind;

    /** The entry behind which this one is waiting; null in the first. */
    PostageOwned ahead;

    /** In the first entry of an object, the last one. */
    PostageOwned last = this;

    PostageOwned(Object object, PostageRequest owner, boolean untilFinished) {
        super(object);
        this.hash = System.identityHashCode(object);
        this.owner = owner;
        this.untilFinished = untilFinished;
    }

    boolean hasLapsed() {
        return untilFinished && owner.isFinished() && !owner.streaming;
    }
}
