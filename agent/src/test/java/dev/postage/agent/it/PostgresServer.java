package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A PostgreSQL server on loopback that logs every statement.
 *
 * @param programs the directory with {@code initdb} and {@code pg_ctl}
 * @param folder holds its data and log
 * @param port where it listens
 */
record PostgresServer(Path programs, Path folder, int port) implements AutoCloseable {
    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");
    private static final Pattern STATEMENT = Pattern.compile("LOG: {2}(?:statement|execute [^:]+): (.*)");

    /** The server refuses to run as root. */
    private static final boolean AS_NOBODY = System.getProperty("user.name").equals("root");

    /**
     * Starts a server; without PostgreSQL the test is skipped, or fails in continuous integration.
     *
     * @param folder an empty directory that any user can reach
     */
    static PostgresServer start(Path folder) throws IOException {
        Path programs = findPrograms()
                .orElseThrow(() -> TestJdk.missing("no PostgreSQL found in " + INSTALLED + ": install postgresql"));
        if (AS_NOBODY) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        PostgresServer server = new PostgresServer(programs, folder, freePort());
        server.run("initdb", "--username=shop", "--auth=trust", "--no-sync", "--no-locale", "--encoding=UTF8");
        String settings = "-h 127.0.0.1 -p " + server.port
                + " -c unix_socket_directories= -c fsync=off -c log_statement=all -c log_line_prefix=";
        server.run("pg_ctl", "--log=server.log", "--options=" + settings, "--wait", "start");
        return server;
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop&sslmode=disable&gssEncMode=disable";
    }

    /** The statements that it has executed so far, in order. */
    List<String> statements() throws IOException {
        return Files.readAllLines(folder.resolve("server.log")).stream()
                .map(STATEMENT::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .toList();
    }

    @Override
    public void close() throws IOException {
        run("pg_ctl", "--mode=immediate", "--wait", "stop");
    }

    private static Optional<Path> findPrograms() throws IOException {
        if (!Files.isDirectory(INSTALLED)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(INSTALLED)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .max(Comparator.naturalOrder());
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void run(String program, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(AS_NOBODY ? List.of("/usr/sbin/runuser", "-u", "nobody", "--") : List.of());
        command.addAll(List.of(programs.resolve(program).toString(), "--pgdata=data"));
        command.addAll(List.of(arguments));
        Path output = folder.resolve(program + ".txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.onExit().join().exitValue())
                .as(Files.readString(output))
                .isZero();
    }
}
