package dev.postage.agent.cache;

/**
 * The layout of a cache file. Only the build of the agent that wrote a file uses it, so another layout just gets another magic number.
 *
 * <p>The file starts with a {@code long} magic number. Each class follows: the offset of its sites from its own start, its length and
 * bytes, the offset of its class number, its numbers of slots and counted methods, its oversized methods and gaps, and its sites. Then
 * comes the index, with the cache key as a string, the number of classes, and for each a {@code long} key, its start and end, and the
 * bytes that were allocated to instrument it. The offset of the index and a CRC-32 end the file: a class with a flipped bit might still
 * load and count wrongly.
 *
 * <p>A string is an {@code int} length, the bytes as they are in memory, and the string's coder byte.
 */
final class CacheFormat {
    static final long MAGIC = 0x504f535441474559L;
    static final int CHECKSUM = Integer.BYTES;

    private CacheFormat() {}
}
