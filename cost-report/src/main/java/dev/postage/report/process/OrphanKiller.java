package dev.postage.report.process;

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

    /** The last line counts. Signals that are meant for this process reach the shell too. */
    private static final String SCRIPT = "trap '' INT HUP TERM; pids=; while read -r line; do pids=$line; done;"
            + " [ -z \"$pids\" ] || kill -KILL $pids";

    private final OutputStream shell;
    private String told = "";

    private OrphanKiller(OutputStream shell) {
        this.shell = shell;
    }

    /** One that never acts, for processes that end with their standard input. */
    static OrphanKiller none() {
        return new OrphanKiller(OutputStream.nullOutputStream());
    }

    /** One that ends whatever it was told of last. */
    static OrphanKiller start() {
        if (!Files.isExecutable(SHELL)) {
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
            // a system that starts no shell, or no thread, will say so of the program too
            return none();
        }
    }

    /** Names all that are to be ended, in the place of those named before. */
    void watch(Collection<ProcessHandle> processes) {
        tell(processes.stream().map(process -> Long.toString(process.pid())).collect(Collectors.joining(" ")));
    }

    private void tell(String pids) {
        if (pids.equals(told)) {
            return;
        }
        told = pids;
        try {
            shell.write((pids + "\n").getBytes(StandardCharsets.US_ASCII));
            shell.flush();
        } catch (IOException gone) {
            // somebody has ended the shell: what it was for is only lost if this process is killed as well
        }
    }

    /** Lets it go without having acted. */
    @Override
    public void close() {
        tell("");
        try {
            shell.close();
        } catch (IOException gone) {
            // then it has ended already
        }
    }
}
