package dev.postage.report.launch.process;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Kills child processes and deletes private folders if Postage itself is killed and cannot clean up. A shell reads them
 * from a pipe, and acts when the pipe closes; the measured JVM notices nothing. The shell only runs while there is
 * something to watch, and never without {@code /bin/sh}, as on Windows. Thread-safe.
 */
public final class OrphanKiller {

    private static final Path SHELL = Path.of("/bin/sh");

    /**
     * A line adds a folder, or replaces the process IDs. The processes are suspended first, so that none can start
     * another or write a file. The shell ignores the signals that reach it along with this process.
     */
    private static final String SCRIPT = """
            trap '' INT HUP TERM
            while IFS= read -r line; do case $line in /*) set -- "$@" "$line" ;; *) pids=$line ;; esac; done
            freeze() {
              for pid do
                kill -STOP "$pid" && all="$all $pid" && freeze $(cat /proc/"$pid"/task/*/children || pgrep -P "$pid")
              done
            }
            freeze $pids
            for folder do
              rm -rf "$folder" || { find "$folder" -type d ! -perm -700 -exec chmod u+rwx {} ';'; rm -rf "$folder"; }
            done
            kill -KILL $all
            """;

    private static final Charset FILE_NAMES = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    /** The processes by their tree. A folder is a key without any. */
    private static final Map<Object, List<ProcessHandle>> WATCHED = new HashMap<>();

    private static OutputStream shell = OutputStream.nullOutputStream();
    private static String lastSent = "";

    private OrphanKiller() {}

    /** Adds a folder that Postage has created and will delete. Its name must never be used again. */
    public static synchronized void watch(Path folder) {
        watch(folder, List.of());
        String name = folder.toAbsolutePath().toString();
        if (!name.contains("\n")) {
            send(name);
        }
    }

    /** Replaces the processes of an owner. */
    static synchronized void watch(Object owner, List<ProcessHandle> processes) {
        if (WATCHED.isEmpty()) {
            shell = start();
        }
        WATCHED.put(owner, processes);
        sendProcesses();
    }

    /** To be called once a folder is deleted, or the processes of an owner have ended. */
    public static synchronized void forget(Object watched) {
        WATCHED.remove(watched);
        sendProcesses();
        if (WATCHED.isEmpty()) {
            try {
                shell.close();
            } catch (IOException _) {
                // it has already exited
            }
        }
    }

    /** In a session of its own, the shell survives a signal to this process's whole group. */
    private static OutputStream start() {
        if (!SHELL.isAbsolute() || !Files.isExecutable(SHELL)) {
            return OutputStream.nullOutputStream();
        }
        ProcessBuilder builder = new ProcessBuilder(ProcessSession.leading(List.of(SHELL.toString(), "-c", SCRIPT)))
                .directory(new File("/"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        try {
            return builder.start().getOutputStream();
        } catch (IOException | OutOfMemoryError _) {
            // if no process or thread can be started, starting the program will report that
            return OutputStream.nullOutputStream();
        }
    }

    /** Leaves out those that have ended, because the system may give their IDs to others. */
    private static void sendProcesses() {
        String pids = WATCHED.values().stream()
                .flatMap(List::stream)
                .filter(ProcessHandle::isAlive)
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" "));
        if (!pids.equals(lastSent)) {
            lastSent = pids;
            send(pids);
        }
    }

    private static void send(String line) {
        try {
            shell.write((line + "\n").getBytes(FILE_NAMES));
            shell.flush();
        } catch (IOException _) {
            // someone has ended the shell, which only matters if this process is killed too
        }
    }
}
