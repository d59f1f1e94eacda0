package dev.postage.report.launch.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processes that one command has started on Linux. Unlike its descendants, they include those whose parent has exited.
 *
 * @param leader the process of a command that was started {@link #leading} a session
 */
public record ProcessSession(ProcessHandle leader) implements AutoCloseable {
    /** The position of the session in {@code /proc/PID/stat}, after the command's name. */
    private static final int SESSION_FIELD = 3;

    /** The words that run a command in a session of its own; unchanged if the system has no tool for that. */
    public static List<String> leading(List<String> words) {
        Stream<String> tool = Stream.of("/usr/bin/setsid", "/bin/setsid")
                .filter(file -> Files.isExecutable(Path.of(file)))
                .limit(1);
        return Stream.concat(tool, words.stream()).toList();
    }

    /** The session's processes that are running, including descendants that have begun another session. */
    public List<ProcessHandle> members() {
        return Stream.of(
                        Stream.of(leader),
                        leader.descendants(),
                        ProcessHandle.allProcesses().filter(this::contains))
                .flatMap(processes -> processes)
                .distinct()
                // a zombie is alive, but has no command
                .filter(process -> process.info().command().isPresent())
                .toList();
    }

    private boolean contains(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return fields[SESSION_FIELD].equals(Long.toString(leader.pid()));
        } catch (IOException _) {
            return false;
        }
    }

    /** Ends all of them. */
    @Override
    public void close() {
        ProcessTree.end(this::members);
    }
}
