package dev.postage.agent.collect;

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
 * Whose a counts file is: the JVM's that began first. A program may start others with the flags it was started with, or
 * through {@code JAVA_TOOL_OPTIONS}, and they would write over the numbers of the one that was meant. As long as the owner
 * runs, a note beside the file says which process it is; one that a killed JVM left behind counts for nothing.
 */
public final class CountsFileLock {
    private static final String NOTE = ".owner";
    private static final long NOBODY = 0;
    /** Systems tell the start of a process to the second, and the VM tells its own a little later. */
    private static final long START_TOLERANCE_MS = 2_000;

    private CountsFileLock() {}

    /**
     * Takes the counts file for this JVM, unless another one has it.
     *
     * @return the other one, in words; empty when the file is this JVM's
     */
    public static Optional<String> refused(Path out) {
        RuntimeMXBean vm = ManagementFactory.getRuntimeMXBean();
        File note = note(out);
        long owner = owner(note);
        if (owner != NOBODY && owner != vm.getPid()) {
            return Optional.of("process " + owner);
        }
        makeFolder(out);
        // before the note is written: afterwards a busy machine may let time pass that would make this JVM older than
        // it
        long age = ProcessAge.ms(System.currentTimeMillis() - vm.getStartTime());
        try (FileOutputStream file = new FileOutputStream(note)) {
            file.write((vm.getPid() + " " + vm.getStartTime()).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // nor will there be a counts file, and the end of the JVM says why
            return Optional.empty();
        }
        // by the clock of the file system, which may not be this machine's
        if (out.toFile().lastModified() > note.lastModified() - age) {
            release(out);
            return Optional.of("a process that has ended since this one was started");
        }
        return Optional.empty();
    }

    /** Makes the folders that are missing; where that fails there will be no counts file, and the end of the JVM says why. */
    static void makeFolder(Path out) {
        File folder = out.toAbsolutePath().toFile().getParentFile();
        if (folder != null) {
            folder.mkdirs();
        }
    }

    /** Gives the file back, once it is written. */
    static void release(Path out) {
        // a note that stays is no more than that of a killed JVM
        note(out).delete();
    }

    private static File note(Path out) {
        return new File(out + NOTE);
    }

    /** The process that the note names, if it is still the same. */
    private static long owner(File note) {
        if (!note.exists()) {
            return NOBODY;
        }
        try {
            String text = SmallFileReader.text(note.getPath());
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
