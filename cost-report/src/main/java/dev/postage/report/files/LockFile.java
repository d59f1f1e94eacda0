package dev.postage.report.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps other processes from changing a file at the same time. The lock is a file beside it, which only exists while
 * it is held. If its owner is killed, the next one takes it over, even another user. One thread of a process at a time
 * may hold it.
 */
public final class LockFile implements AutoCloseable {

    private static final int MAX_REFUSALS = 50;
    private static final long PAUSE_NS = 20_000_000;

    private final Path path;
    private final FileChannel channel;

    private LockFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Waits for the lock of a file, and creates its folder if that is missing.
     *
     * @throws IOException if the folder is not writable
     */
    public static LockFile take(Path file) throws IOException {
        Path path = Files.createDirectories(file.toAbsolutePath().getParent()).resolve(file.getFileName() + ".lock");
        while (true) {
            FileChannel channel = open(path);
            boolean current = false;
            try {
                channel.lock();
                current = channel.size() == 0;
            } finally {
                if (!current) {
                    channel.close();
                }
            }
            if (current) {
                return new LockFile(path, channel);
            }
            // no lock ever has content under its name
            if (path.toFile().length() > 0) {
                throw new IOException(path + " is in the way of a lock file. Delete or rename it");
            }
        }
    }

    /** Another user's lock cannot be opened. It is held for milliseconds, so one that stays has been abandoned. */
    private static FileChannel open(Path path) throws IOException {
        for (int refusals = 0; ; refusals++) {
            try {
                return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            } catch (AccessDeniedException e) {
                if (refusals >= MAX_REFUSALS && !Files.deleteIfExists(path)) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /** Marks the deleted file, so that a process which was waiting for it starts again with a new one. */
    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(path);
            channel.write(ByteBuffer.allocate(1));
        }
    }
}
