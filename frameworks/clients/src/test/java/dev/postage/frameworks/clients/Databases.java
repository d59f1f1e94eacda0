package dev.postage.frameworks.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.postage.frameworks.Clients;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A Redis server and a PostgreSQL server on loopback. */
final class Databases implements AutoCloseable {
    private static final Path REDIS = Path.of("/usr/bin/redis-server");

    /** PostgreSQL refuses to run as root. */
    private static final boolean AS_NOBODY = System.getProperty("user.name").equals("root");

    final int redisPort = freePort();
    final int postgresPort = freePort();

    private final Path folder;
    private final Path postgres;
    private final Process redis;

    /**
     * Starts both. If one is not installed, the test is skipped, or fails if {@code CI=true}.
     *
     * @param folder an empty directory that any user can reach
     */
    Databases(Path folder) throws IOException {
        Optional<Path> programs = findPostgres();
        boolean installed = programs.isPresent() && Files.isExecutable(REDIS);
        assumeTrue(installed || "true".equals(System.getenv("CI")), "install postgresql and redis-server");
        assertThat(installed).as("postgresql and redis-server are installed").isTrue();
        this.folder = folder;
        postgres = programs.orElseThrow();
        redis = startRedis();
        try {
            startPostgres();
        } catch (IOException | AssertionError e) {
            redis.destroy();
            throw e;
        }
    }

    private static Optional<Path> findPostgres() {
        File[] versions = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        return Stream.of(versions)
                .map(version -> version.toPath().resolve("bin"))
                .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                .max(Comparator.naturalOrder());
    }

    private Process startRedis() throws IOException {
        Process server = new ProcessBuilder(
                        REDIS.toString(), "--bind", Clients.HOST, "--port", Integer.toString(redisPort), "--save", "")
                .directory(folder.toFile())
                .start();
        BufferedReader log = server.inputReader();
        assertThat(log.lines().anyMatch(line -> line.contains("Ready to accept connections")))
                .as("Redis has started")
                .isTrue();
        return server;
    }

    private void startPostgres() throws IOException {
        if (AS_NOBODY) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        run("initdb", "--username=shop", "--auth=trust", "--no-sync", "--no-locale", "--encoding=UTF8");
        String settings = "-h " + Clients.HOST + " -p " + postgresPort + " -c unix_socket_directories= -c fsync=off";
        run("pg_ctl", "--log=server.log", "--options=" + settings, "--wait", "start");
    }

    @Override
    public void close() throws IOException {
        redis.destroy();
        run("pg_ctl", "--mode=immediate", "--wait", "stop");
    }

    private void run(String program, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(AS_NOBODY ? List.of("/usr/sbin/runuser", "-u", "nobody", "--") : List.of());
        command.addAll(List.of(postgres.resolve(program).toString(), "--pgdata=data"));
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

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
