package dev.postage.agent.cache;

/**
 * Computes the cache key of a class file: a 64-bit FNV-1a hash that ignores the order of methods. When the JVM
 * retransforms a class, it lists the methods in address order, which differs between runs.
 *
 * <p>{@code MessageDigest} is avoided, because the measured program would not pay for JDK classes that the agent has
 * initialised.
 */
final class ClassKey {
    private static final long BASIS = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;
    private static final int CONSTANTS = 8;
    private static final int MEMBER_HEAD = 6;

    private final byte[] file;
    private int position = CONSTANTS;

    private ClassKey(byte[] file) {
        this.file = file;
    }

    static long of(byte[] classFile) {
        return (new ClassKey(classFile).hash() ^ classFile.length) * PRIME;
    }

    private long hash() {
        constants();
        skip(MEMBER_HEAD);
        skip(2 * unsigned2());
        for (int fields = unsigned2(); fields > 0; fields--) {
            member();
        }
        int methods = unsigned2();
        long hash = hash(0, position);
        long sum = 0;
        for (; methods > 0; methods--) {
            int start = position;
            member();
            sum += hash(start, position);
        }
        return (hash ^ sum) * PRIME + hash(position, file.length);
    }

    private void constants() {
        int number = unsigned2();
        for (int i = 1; i < number; i++) {
            int tag = unsigned1();
            switch (tag) {
                case 1 -> skip(unsigned2());
                case 5, 6 -> {
                    skip(8);
                    i++;
                }
                case 15 -> skip(3);
                case 7, 8, 16, 19, 20 -> skip(2);
                default -> skip(4);
            }
        }
    }

    private void member() {
        skip(MEMBER_HEAD);
        for (int attributes = unsigned2(); attributes > 0; attributes--) {
            skip(2);
            skip((unsigned2() << 16) + unsigned2());
        }
    }

    /** Stops at the end of a malformed file. */
    private void skip(int bytes) {
        position = bytes < 0 || bytes > file.length - position ? file.length : position + bytes;
    }

    private int unsigned1() {
        return position < file.length ? file[position++] & 0xFF : 0;
    }

    private int unsigned2() {
        int high = unsigned1();
        return (high << 8) + unsigned1();
    }

    private long hash(int from, int to) {
        long hash = BASIS;
        for (int i = from; i < to; i++) {
            hash = (hash ^ (file[i] & 0xFF)) * PRIME;
        }
        return hash;
    }
}
