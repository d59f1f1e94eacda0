package dev.postage.report.launch.process;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads from {@code /proc} how a process was started. Each method throws an {@link IOException} if it has ended or is another user's. */
public record LinuxProcess(ProcessHandle handle) {
    /** The columns of {@code /proc/net/tcp}. */
    private static final int ADDRESS = 1;

    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTENING = "0A";

    /** Whether this system describes its processes in that way. */
    public static boolean isSupported() {
        return Files.exists(Path.of("/proc/self/cmdline"));
    }

    /** Whether it runs the {@code java} launcher. */
    public boolean isJava() {
        return handle.info().command().filter(file -> file.endsWith("/java")).isPresent();
    }

    /** Its executable, without symbolic links. */
    public Path executable() throws IOException {
        return file("exe").toRealPath();
    }

    /** Its working directory. */
    public Path directory() throws IOException {
        return file("cwd").toRealPath();
    }

    /** The words after its executable. The JDK's own method gives up on a long class path. */
    public List<String> arguments() throws IOException {
        return strings("cmdline").stream().skip(1).toList();
    }

    /** The variables that it started with. */
    public Map<String, String> environment() throws IOException {
        Map<String, String> variables = new TreeMap<>();
        for (String variable : strings("environ")) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2) {
                variables.put(parts[0], parts[1]);
            }
        }
        return variables;
    }

    /** The TCP ports on which it listens. */
    public Set<Integer> ports() throws IOException {
        Set<String> open = openFiles();
        Set<Integer> ports = new HashSet<>();
        for (String line : sockets()) {
            String[] columns = line.strip().split(" +", -1);
            if (columns[STATE].equals(LISTENING) && open.contains("socket:[" + columns[INODE] + "]")) {
                ports.add(Integer.parseInt(columns[ADDRESS].substring(columns[ADDRESS].indexOf(':') + 1), 16));
            }
        }
        return ports;
    }

    private List<String> sockets() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path table : List.of(file("net/tcp"), file("net/tcp6"))) {
            lines.addAll(Files.exists(table) ? Files.readAllLines(table) : List.of());
        }
        return lines;
    }

    private Set<String> openFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(file("fd"))) {
            return Set.copyOf(descriptors.flatMap(LinuxProcess::target).toList());
        }
    }

    private static Stream<String> target(Path descriptor) {
        try {
            return Stream.of(Files.readSymbolicLink(descriptor).toString());
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private List<String> strings(String name) throws IOException {
        Charset encoding = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
        List<String> parts = List.of(new String(Files.readAllBytes(file(name)), encoding).split("\0", -1));
        // each ends with a NUL
        return parts.subList(0, parts.size() - 1);
    }

    private Path file(String name) {
        return Path.of("/proc", Long.toString(handle.pid()), name);
    }
}
