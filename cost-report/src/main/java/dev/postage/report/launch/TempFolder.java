package dev.postage.report.launch;

import dev.postage.report.files.FolderLock;
import dev.postage.report.files.PrivateFolder;
import dev.postage.report.launch.process.OrphanKiller;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Creates temporary folders that are deleted when the command ends. If a command is killed, the {@link OrphanKiller}
 * deletes its folders, or else the same user's next command does.
 */
public final class TempFolder {
    private static final String PREFIX = "postage-";
    private static final int RANDOM_BYTES = 8;
    private static final String ALL = PREFIX + "[0-9a-f]".repeat(2 * RANDOM_BYTES);

    /** The folders to delete once a command that is being stopped has finished; empty at any other time. */
    private static Optional<List<LockedFolder>> postponed = Optional.empty();

    private TempFolder() {}

    private record LockedFolder(Path folder, FolderLock lock) {}

    /**
     * Creates a folder that only its owner can read. Its name always has the same length, so that a program which
     * inspects its JVM flags does the same work in every run.
     *
     * @throws LaunchException if it cannot be created
     */
    public static Path make(Cleanup cleanup) throws LaunchException {
        return make(cleanup, PREFIX, 2 * RANDOM_BYTES);
    }

    /**
     * Creates a private folder with a name of this many characters. A later command cannot recognise it, so only the
     * {@link OrphanKiller} deletes it after a kill.
     */
    public static Path make(Cleanup cleanup, int length) throws LaunchException {
        return make(cleanup, "", length);
    }

    private static Path make(Cleanup cleanup, String prefix, int digits) throws LaunchException {
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        return cleanup.hold(() -> create(parent, prefix, digits), TempFolder::remove)
                .value()
                .folder();
    }

    private static LockedFolder create(Path parent, String prefix, int digits) throws LaunchException {
        byte[] random = new byte[digits];
        Path folder;
        do {
            new SecureRandom().nextBytes(random);
            folder = parent.resolve(prefix + HexFormat.of().formatHex(random).substring(digits));
        } while (Files.exists(folder, LinkOption.NOFOLLOW_LINKS));
        try {
            PrivateFolder.make(folder);
            OrphanKiller.watch(folder);
            LockedFolder locked = new LockedFolder(folder, FolderLock.take(folder));
            removeAbandoned(parent, Files.getOwner(folder));
            return locked;
        } catch (IOException e) {
            throw new LaunchException("cannot create a folder for the counts files: " + e.getMessage());
        }
    }

    private static void removeAbandoned(Path parent, UserPrincipal owner) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, ALL)) {
            for (Path folder : folders) {
                if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                        && owner.equals(Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS))
                        && FolderLock.isAbandoned(folder)) {
                    removeAll(folder);
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            // another command is deleting the same folder, or the next one will
        }
    }

    /**
     * Runs the action that stops a command, and deletes no folder until it returns. The command's threads may still
     * be writing, and would create a deleted folder again without its permissions.
     */
    public static void keepDuring(Runnable stop) {
        List<LockedFolder> folders = new ArrayList<>();
        postponeTo(Optional.of(folders));
        try {
            stop.run();
        } finally {
            postponeTo(Optional.empty());
            // the killer keeps watching them, in case a thread has not finished
            folders.forEach(TempFolder::delete);
        }
    }

    private static synchronized void postponeTo(Optional<List<LockedFolder>> folders) {
        postponed = folders;
    }

    private static synchronized void remove(LockedFolder locked) {
        if (postponed.isPresent()) {
            postponed.get().add(locked);
        } else {
            delete(locked);
            OrphanKiller.forget(locked.folder());
        }
    }

    private static void delete(LockedFolder locked) {
        locked.lock().close();
        removeAll(locked.folder());
    }

    /** Deletes a file, or a folder with its content, as far as possible. Links are not followed. */
    public static void removeAll(Path path) {
        File file = path.toFile();
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            // a build may leave folders that even their owner cannot list or change
            file.setReadable(true);
            file.setWritable(true);
            file.setExecutable(true);
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                children.forEach(TempFolder::removeAll);
            } catch (IOException | DirectoryIteratorException _) {
                // another command may be deleting it too
            }
        }
        try {
            Files.deleteIfExists(path);
        } catch (IOException _) {
            // Windows keeps read-only files, such as Git's objects
            if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && file.setWritable(true)) {
                file.delete();
            }
        }
    }
}
