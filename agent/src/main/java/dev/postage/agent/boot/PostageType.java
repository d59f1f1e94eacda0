package dev.postage.agent.boot;

import java.lang.ref.WeakReference;

/** A class whose instances native code has allocated, as an entry of {@link PostageTypes}. Immutable. */
final class PostageType {
    /** The class, for as long as the program keeps it. */
    final WeakReference<Class<?>> type;

    /** A hash of the class pointer in its instances' headers. */
    final int hash;

    /** The number under which its objects are counted. */
    final int number;

    /** The size of an instance in bytes; 0 for arrays. */
    final long bytes;

    PostageType(WeakReference<Class<?>> type, int hash, int number, long bytes) {
        this.type = type;
        this.hash = hash;
        this.number = number;
        this.bytes = bytes;
    }

    /** The size of an object of this class. */
    long bytesOf(Object made) {
        return bytes == 0 ? PostageLayout.size(made) : bytes;
    }
}
