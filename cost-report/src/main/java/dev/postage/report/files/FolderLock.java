package dev.postage.report.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Marks a folder as in use by locking a file in it. The operating system releases the lock however the process ends.
 * Unlike a process ID, this also works between containers that share the folder. Thread-safe.
 */
public final class FolderLock implements AutoCloseable {
    private static final String FILE = "in-use";

    /** The folders of this process. Opening and closing their lock files again would release the locks. */
    private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel channel;

    private FolderLock(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /**
     * Locks a new folder. If the file system has no locks, the folder is never seen as abandoned, and stays if this
     * process is killed.
     *
     * @throws IOException if the lock file cannot be created
     */
    public static FolderLock take(Path folder) throws IOException {
        OWN.add(folder);
        // it has another name until it is locked, so that nobody finds it unlocked
        Path unlocked = folder.resolve(FILE + ".new");
        FileChannel channel = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            channel.lock();
            Files.move(unlocked, folder.resolve(FILE));
        } catch (IOException _) {
            Files.deleteIfExists(unlocked);
        }
        return new FolderLock(folder, channel);
    }

    /** Whether the process that locked the folder has ended without deleting it. */
    public static boolean isAbandoned(Path folder) {
        if (OWN.contains(folder)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(folder.resolve(FILE), StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock != null;
        } catch (OverlappingFileLockException _) {
            // another thread is asking the same, and will act on the answer
            return false;
        } catch (IOException _) {
            // the lock file is missing, or belongs to another user
            return false;
        }
    }

    /** Releases the lock. The caller deletes the folder next. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // the lock ends with the process at the latest
        }
        OWN.remove(folder);
    }
}
