package dev.postage.agent.heap;

import dev.postage.agent.boot.PostageLayout;
import jdk.internal.misc.Unsafe;

/** Reads where objects are. Not thread-safe. */
final class Addresses {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final int REFERENCES = 1;

    private final Object[] holder = new Object[1];

    /** The address as the JVM stores it, which may be compressed; 0 for null. It holds until the next collection. */
    long of(Object object) {
        holder[0] = object;
        int base = PostageLayout.arrayBase[REFERENCES];
        boolean compressed = PostageLayout.arrayShift[REFERENCES] == 2;
        // volatile, so that the compiler does not move the load before the store
        return compressed
                ? Integer.toUnsignedLong(UNSAFE.getIntVolatile(holder, base))
                : UNSAFE.getLongVolatile(holder, base);
    }
}
