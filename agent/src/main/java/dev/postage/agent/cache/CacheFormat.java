package dev.postage.agent.cache;

/**
 * The layout of a cache file. Only the build of the agent that wrote a file reads it, so the format has no version.
 *
 * <p>The file starts with a {@code long} magic number and the cache key as a string. Each class follows with its length
 * and bytes, the offset of its class number, its numbers of slots and counted methods, its oversized methods and gaps, and its
 * sites. Then comes the index, with a {@code long} key and an {@code int} offset per class, and the number of classes.
 * A CRC-32 ends the file, because a class with a flipped bit might still load and count wrongly.
 *
 * <p>A string is an {@code int} length, the bytes as they are in memory, and the string's coder byte.
 */
final class CacheFormat {
    static final long MAGIC = 0x504f535441474558L;
    static final int INDEX_ENTRY = Long.BYTES + Integer.BYTES;
    static final int CHECKSUM = Integer.BYTES;

    private CacheFormat() {}
}
