package dev.postage.agent.boot;

import java.lang.ref.WeakReference;

/** A class of which native code has made objects. Immutable. */
final class PostageType {
    /** The class, for as long as the program keeps it. */
    final WeakReference<Class<?>> type;

    /** By where the VM keeps the class. */
    final int hash;

    /** The number under which its objects are counted. */
    final int number;

    /** What an instance has; 0 for arrays. */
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
