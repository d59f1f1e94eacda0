package dev.postage.agent.collect.process;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Reserves the counts file for the first JVM that uses it. A program may pass its agent options on to child JVMs, which
 * would otherwise overwrite its counts. The lock is a file beside the counts file that holds the owner's process ID and
 * start time; a lock left by a killed JVM is ignored.
 */
public final class CountsFileLock {
    /** The placeholder for the process ID in the name of a counts file. */
    public static final String PID = "{pid}";

    private static final String LOCK_SUFFIX = ".owner";
    private static final long NOBODY = 0;

    /** The name of a temporary folder of a command, which only its user can read, is this and 16 hex digits. */
    private static final String PRIVATE_FOLDER = "postage-";

    private static final int PRIVATE_DIGITS = 16;
    /** The operating system reports a process's start to the second, and the JVM records its own a little later. */
    private static final long START_TOLERANCE_MS = 2_000;

    private CountsFileLock() {}

    /**
     * Replaces <code>{pid}</code> in the name of a counts file. The system reuses process IDs, and containers may all
     * have the same, so a JVM that finds the name taken adds {@code -2}, {@code -3} and so on.
     */
    public static String unusedName(String template) {
        if (!template.contains(PID)) {
            return template;
        }
        String pid = String.valueOf(ManagementFactory.getRuntimeMXBean().getPid());
        String name = template.replace(PID, pid);
        for (int number = 2; new File(name + LOCK_SUFFIX).exists() || new File(name).exists(); number++) {
            name = template.replace(PID, pid + "-" + number);
        }
        return name;
    }

    /**
     * Creates the lock file atomically, for {@link #refused} to fill in. Returns false if it exists or cannot be
     * created.
     */
    public static boolean reserve(Path out) {
        makeFolder(out);
        try {
            return lockFile(out).createNewFile();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Locks the counts file for this JVM, unless another JVM owns it.
     *
     * @return a description of the other JVM; empty if this JVM got the lock
     */
    public static Optional<String> refused(Path out) {
        RuntimeMXBean vm = ManagementFactory.getRuntimeMXBean();
        File lockFile = lockFile(out);
        long owner = owner(lockFile);
        if (owner != NOBODY && owner != vm.getPid()) {
            return Optional.of("process " + owner);
        }
        makeFolder(out);
        // measured before the lock is written: on a busy machine a later reading could be too high
        long age = ProcessAge.ms(System.currentTimeMillis() - vm.getStartTime());
        try (FileOutputStream file = new FileOutputStream(lockFile)) {
            file.write((vm.getPid() + " " + vm.getStartTime()).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // the counts file cannot be written either, which is reported at exit
            return Optional.empty();
        }
        // by the clock of the file system, which may not be this machine's
        if (out.toFile().lastModified() > lockFile.lastModified() - age) {
            release(out);
            return Optional.of("another process, which exited after this one started");
        }
        return Optional.empty();
    }

    /**
     * Creates missing parent directories, unless a command has deleted its private folder among them: everyone could
     * read a new one. A failure is reported at exit, when the file cannot be written.
     */
    public static void makeFolder(Path out) {
        File folder = out.toAbsolutePath().toFile().getParentFile();
        for (File missing = folder; missing != null && !missing.exists(); missing = missing.getParentFile()) {
            if (isPrivate(missing.getName())) {
                return;
            }
        }
        if (folder != null) {
            folder.mkdirs();
        }
    }

    private static boolean isPrivate(String name) {
        boolean matches = name.startsWith(PRIVATE_FOLDER) && name.length() == PRIVATE_FOLDER.length() + PRIVATE_DIGITS;
        for (int i = PRIVATE_FOLDER.length(); matches && i < name.length(); i++) {
            matches = "0123456789abcdef".indexOf(name.charAt(i)) >= 0;
        }
        return matches;
    }

    /** Releases the lock after the counts file has been written. */
    public static void release(Path out) {
        // a lock that cannot be deleted is ignored like that of a killed JVM
        lockFile(out).delete();
    }

    private static File lockFile(Path out) {
        return new File(out + LOCK_SUFFIX);
    }

    /** The process ID in the lock file if that process is still running, otherwise {@code NOBODY}. */
    private static long owner(File lockFile) {
        if (!lockFile.exists()) {
            return NOBODY;
        }
        try {
            String text = SmallFileReader.text(lockFile.getPath());
            int space = text.indexOf(' ');
            long process = Long.parseLong(text.substring(0, Math.max(0, space)));
            return runs(process, Long.parseLong(text.substring(space + 1))) ? process : NOBODY;
        } catch (IOException | NumberFormatException e) {
            return NOBODY;
        }
    }

    private static boolean runs(long process, long startedMs) {
        Optional<ProcessHandle> found = ProcessHandle.of(process);
        if (found.isEmpty()) {
            return false;
        }
        Optional<Instant> start = found.get().info().startInstant();
        return start.isEmpty() || start.get().toEpochMilli() <= startedMs + START_TOLERANCE_MS;
    }
}
