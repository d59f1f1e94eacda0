package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A cache that the modules and commits of a project share, and that needs no upkeep. Its folder has a file for each agent, JDK and
 * set of options. A JVM that misses many classes adds them, and replaces a damaged file.
 */
final class GrowingClassCache implements InstrumentedClassCache {
    /** Less code takes less time to instrument again than the file takes to write. */
    private static final int LEAST_NEW_BYTES = 1 << 20;

    /** A larger file starts afresh, which gets rid of outdated classes. */
    private static final long MOST_BYTES = 400L << 20;

    private static final long UNUSED_MS = 7 * 24 * 3_600_000L;
    private static final String PREFIX = "postage-classes-";

    private final File file;
    private final Optional<FileClassCache> stored;
    private final RecordingClassCache added;
    private volatile long newBytes;

    GrowingClassCache(Path folder, String cacheKey) {
        Path path = folder.resolve(PREFIX + Integer.toHexString(cacheKey.hashCode()));
        file = path.toFile();
        stored = file.length() > MOST_BYTES ? Optional.empty() : RecordingClassCache.earlier(path, cacheKey);
        added = new RecordingClassCache(path, cacheKey, stored);
    }

    @Override
    public Optional<InstrumentedClass> find(byte[] classFile) {
        return stored.isEmpty() ? Optional.empty() : stored.get().find(classFile);
    }

    @Override
    public synchronized void put(byte[] classFile, InstrumentedClass instrumented, long allocatedBytes) {
        added.put(classFile, instrumented, allocatedBytes);
        newBytes += instrumented.classFile().length;
    }

    @Override
    public void save() throws IOException {
        deleteUnusedFiles();
        if (stored.isEmpty()) {
            added.save();
        } else if (newBytes >= LEAST_NEW_BYTES) {
            for (long key : stored.get().keys()) {
                added.keep(key);
            }
            added.save();
        }
    }

    private void deleteUnusedFiles() {
        long nowMs = System.currentTimeMillis();
        var unused = file.setLastModified(nowMs);
        File[] files = file.getParentFile().listFiles();
        for (File other : files == null ? new File[0] : files) {
            if (other.getName().startsWith(PREFIX)
                    && other.lastModified() < nowMs - UNUSED_MS
                    && other.isFile()
                    && isClassCache(other)) {
                unused = other.delete();
            }
        }
    }

    /**
     * Whether a file starts like a class cache. The folder may hold the user's own files. The last byte of the magic
     * number differs between versions.
     */
    private static boolean isClassCache(File file) {
        try (FileInputStream in = new FileInputStream(file)) {
            for (int shift = Long.SIZE - Byte.SIZE; shift > 0; shift -= Byte.SIZE) {
                if (in.read() != (byte) (CacheFormat.MAGIC >>> shift)) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
