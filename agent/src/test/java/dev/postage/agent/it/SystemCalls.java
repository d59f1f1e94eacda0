package dev.postage.agent.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Works out the I/O metrics from what strace saw, for each stretch between two markers of {@code IoProgram}. */
final class SystemCalls {
    private static final List<String> WRITES = List.of("write", "writev", "pwrite64", "sendto", "sendmsg", "sendmmsg");
    private static final List<String> READS = List.of("read", "readv", "pread64", "recvfrom", "recvmsg", "recvmmsg");
    private static final List<String> SYNCS = List.of("fsync", "fdatasync", "msync");
    private static final List<String> OTHERS =
            List.of("connect", "sendfile", "copy_file_range", "fcntl", "socket", "accept", "accept4", "setsockopt");
    private static final Map<String, String> OPERATIONS = bySystemCall(Map.ofEntries(
            Map.entry("open", "open openat"),
            Map.entry("close", "close"),
            Map.entry("stat", "stat lstat fstat newfstatat statx statfs access faccessat faccessat2"),
            Map.entry("seek", "lseek"),
            Map.entry("truncate", "ftruncate"),
            Map.entry("mkdir", "mkdir"),
            Map.entry("rename", "rename"),
            Map.entry("delete", "unlink rmdir"),
            Map.entry("link", "link symlink"),
            Map.entry("readlink", "readlink"),
            Map.entry("setattr", "chmod fchmod utimes utimensat"),
            Map.entry("mmap", "mmap")));

    /** A call by a thread of a case, or by the carrier of a virtual thread, whose name the JDK shortens. Others may load classes at any time. */
    private static final Pattern CALL = Pattern.compile("\\d+<(?:[^>]*:|ForkJoi[^>]*)> +(\\w+)\\((.*)\\) += (\\S+).*");

    private static final Pattern MARKER = Pattern.compile("/marker-([^\"]*)\"");
    private static final Pattern DESCRIPTOR = Pattern.compile("\\d+<([^>]*)>");
    private static final Pattern PACKET = Pattern.compile("msg_len=(\\d+)");

    /**
     * What the JVM reads by itself, at any time: its limits, and the classes of the JDK and the agent. A race can make a case
     * load a class that its warm-up did not need.
     */
    private static final Pattern OF_THE_JVM =
            Pattern.compile("[<\"]/(proc|sys)/|/lib/modules>|/java\\.base/|/postage-agent\\.jar>");

    private final Map<String, Map<String, Long>> byCase = new LinkedHashMap<>();
    private final TracedSockets sockets = new TracedSockets();
    private Map<String, Long> current = new TreeMap<>();

    private SystemCalls() {}

    /** The command that traces a program into a file. Without strace the test is skipped, or fails in continuous integration. */
    static List<String> tracer(Path trace) {
        if (Stream.of(System.getenv("PATH").split(":", -1))
                .noneMatch(folder -> Files.isExecutable(Path.of(folder, "strace")))) {
            throw TestJdk.missing("no strace found: install strace");
        }
        List<String> calls = Stream.of(WRITES, READS, SYNCS, OTHERS, OPERATIONS.keySet())
                .flatMap(names -> names.stream())
                .toList();
        // selecting by status keeps each call on one line
        return List.of(
                "strace",
                "-f",
                "-y",
                "--decode-pids=comm",
                "-qq",
                "--seccomp-bpf",
                "--signal=none",
                "--status=successful,failed",
                "--trace=" + String.join(",", calls),
                "-o",
                trace.toString());
    }

    /** The metrics that are not zero, by case and label. File operations are given by item, as {@code label[item]}. */
    static Map<String, Map<String, Long>> read(Path trace) throws IOException {
        SystemCalls calls = new SystemCalls();
        Files.readAllLines(trace).forEach(calls::add);
        calls.byCase.remove("");
        return calls.byCase;
    }

    private void add(String line) {
        Matcher marker = MARKER.matcher(line);
        Matcher call = CALL.matcher(line);
        if (marker.find()) {
            current = byCase.computeIfAbsent(marker.group(1), name -> new TreeMap<>());
        } else if (call.matches() && !OF_THE_JVM.matcher(line).find()) {
            String arguments = call.group(2);
            List<String> kinds = DESCRIPTOR
                    .matcher(arguments)
                    .results()
                    .map(SystemCalls::kind)
                    .toList();
            if (!kinds.isEmpty()) {
                addTransfer(call.group(1), kinds, bytes(call.group(1), arguments, call.group(3)));
            }
            addOperation(call.group(1), kinds, arguments);
            addExchange(call.group(1), arguments, call.group(3));
        }
    }

    private void addExchange(String name, String arguments, String result) {
        sockets.follow(name, arguments, result);
        boolean write = WRITES.contains(name) || name.equals("sendfile");
        if ((write || READS.contains(name)) && bytes(name, arguments, result) > 0) {
            sockets.moved(arguments, write).forEach(label -> count(label, 1));
        }
    }

    private static String kind(MatchResult descriptor) {
        String target = descriptor.group(1);
        return target.startsWith("/") ? "file" : target.startsWith("socket:") ? "socket" : "";
    }

    /** Negative if the call failed. */
    private static long bytes(String name, String arguments, String result) {
        if (!result.matches("\\d+")) {
            return -1;
        }
        return name.endsWith("mmsg")
                ? PACKET.matcher(arguments)
                        .results()
                        .mapToLong(packet -> Long.parseLong(packet.group(1)))
                        .sum()
                : Long.parseLong(result);
    }

    private void addTransfer(String name, List<String> kinds, long bytes) {
        if (READS.contains(name)) {
            move(kinds.get(0), "", bytes);
        } else if (name.equals("sendto") && bytes == 0) {
            count("socket.writes", 1);
        } else if (WRITES.contains(name)) {
            move("", kinds.get(0), bytes);
        } else if (name.equals("sendfile")) {
            move(kinds.get(1), kinds.get(0), bytes);
        } else if (name.equals("copy_file_range")) {
            move(kinds.get(0), kinds.get(1), bytes);
        }
    }

    private void move(String from, String to, long bytes) {
        if (bytes > 0 && !from.isEmpty()) {
            count(from + ".bytes.read", bytes);
        }
        if (bytes > 0 && from.equals("file")) {
            count("file.reads", 1);
        }
        if (bytes > 0 && !to.isEmpty()) {
            count(to + ".writes", 1);
            count(to + ".bytes.written", bytes);
        }
    }

    private void addOperation(String name, List<String> kinds, String arguments) {
        boolean onFile =
                kinds.isEmpty() ? arguments.contains("\"/") : kinds.get(0).equals("file");
        if (name.equals("connect")) {
            count("socket.connections", 1);
        } else if (SYNCS.contains(name)) {
            count("file.syncs", 1);
        } else if (name.equals("fcntl") && arguments.contains("F_SETLK")) {
            count(arguments.contains("F_UNLCK") ? "file.operations[unlock]" : "file.operations[lock]", 1);
        } else if (onFile && OPERATIONS.containsKey(name)) {
            count("file.operations[" + OPERATIONS.get(name) + "]", 1);
        }
    }

    private void count(String label, long amount) {
        current.merge(label, amount, Long::sum);
    }

    private static Map<String, String> bySystemCall(Map<String, String> byOperation) {
        Map<String, String> operations = new HashMap<>();
        byOperation.forEach(
                (operation, calls) -> Stream.of(calls.split(" ", -1)).forEach(call -> operations.put(call, operation)));
        return operations;
    }
}
