package dev.postage.agent.boot;

import java.lang.ref.WeakReference;

/** An entry of {@link PostageOpenStatements}, which refers to a driver's statement object or to a wrapper. */
final class PostageOpenStatement extends WeakReference<Object> {
    PostageStatement statement;

    /** The entry that was used before this one, or null. */
    PostageOpenStatement older;

    PostageOpenStatement(Object object, PostageStatement statement) {
        super(object);
        this.statement = statement;
    }
}
