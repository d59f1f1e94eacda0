package dev.postage.report.launch.process;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Kills child processes if Postage itself is killed and cannot clean up. A shell reads their process IDs from a pipe
 * and kills them when the pipe closes; the measured JVM notices nothing. It does nothing without {@code /bin/sh}, as on
 * Windows. Not thread-safe.
 */
final class OrphanKiller implements AutoCloseable {
    private static final Path SHELL = Path.of("/bin/sh");

    /** Only the last line counts. The shell ignores the signals that reach it along with this process. */
    private static final String SCRIPT = "trap '' INT HUP TERM; pids=; while read -r line; do pids=$line; done;"
            + " [ -z \"$pids\" ] || kill -KILL $pids";

    private final OutputStream shell;
    private String lastSent = "";

    private OrphanKiller(OutputStream shell) {
        this.shell = shell;
    }

    /** A killer that does nothing, for processes that exit when their standard input closes. */
    static OrphanKiller none() {
        return new OrphanKiller(OutputStream.nullOutputStream());
    }

    /** Starts the shell. */
    static OrphanKiller start() {
        if (!SHELL.isAbsolute() || !Files.isExecutable(SHELL)) {
            return none();
        }
        ProcessBuilder builder = new ProcessBuilder(List.of(SHELL.toString(), "-c", SCRIPT))
                .directory(new File("/"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        try {
            return new OrphanKiller(builder.start().getOutputStream());
        } catch (IOException | OutOfMemoryError e) {
            // if no process or thread can be started, starting the program will report that
            return none();
        }
    }

    /** Replaces the set of processes to kill. */
    void watch(Collection<ProcessHandle> processes) {
        send(processes.stream().map(process -> Long.toString(process.pid())).collect(Collectors.joining(" ")));
    }

    private void send(String pids) {
        if (pids.equals(lastSent)) {
            return;
        }
        lastSent = pids;
        try {
            shell.write((pids + "\n").getBytes(StandardCharsets.US_ASCII));
            shell.flush();
        } catch (IOException gone) {
            // someone has ended the shell, which only matters if this process is killed too
        }
    }

    /** Lets the shell exit without killing anything. */
    @Override
    public void close() {
        send("");
        try {
            shell.close();
        } catch (IOException gone) {
            // it has already exited
        }
    }
}
