package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Computes the hash code of a class from its name. The JVM's own would depend on every identity hash code requested
 * before, including those of other threads and the agent.
 */
public final class PostageHash {
    private static final int BASIS = 0x811c9dc5;
    private static final int PRIME = 0x01000193;
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long VALUE = UNSAFE.objectFieldOffset(String.class, "value");

    private PostageHash() {}

    /**
     * Returns the hash code for a class name, never 0. The address at the end of a hidden class's name is ignored,
     * because it depends on everything loaded before.
     *
     * <p>No method of {@code String} is called, since the measured program would be charged for it.
     */
    public static int of(String name) {
        byte[] value = (byte[]) UNSAFE.getReference(name, VALUE);
        int hash = BASIS;
        for (byte b : value) {
            if (b == '/') {
                break;
            }
            hash = (hash ^ (b & 0xFF)) * PRIME;
        }
        // a hash code of the VM has 31 bits and is never 0
        int positive = hash & Integer.MAX_VALUE;
        return positive == 0 ? 1 : positive;
    }
}
