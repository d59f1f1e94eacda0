package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/** Debian's PostgreSQL on loopback. It refuses to run as root. */
record Postgres(Path data, int port) implements AutoCloseable {
    static Postgres start(Path data) throws IOException {
        Postgres server;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server = new Postgres(data, free.getLocalPort());
        }
        server.run("initdb -D db --username=shop --auth=trust --no-sync");
        server.run("pg_ctl -D db -l log -w -o '-h 127.0.0.1 -c unix_socket_directories= -p " + server.port + "' start");
        return server;
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop&sslmode=disable&gssEncMode=disable";
    }

    @Override
    public void close() throws IOException {
        run("pg_ctl -D db -m immediate -w stop");
    }

    private void run(String command) throws IOException {
        String script = "as=; if [ $(id -u) = 0 ]; then chown nobody . && as='/usr/sbin/runuser -u nobody --'; fi;"
                + " $as $(ls -d /usr/lib/postgresql/*/bin | tail -n 1)/" + command + " >output 2>&1";
        Process process =
                new ProcessBuilder("sh", "-c", script).directory(data.toFile()).start();
        assertThat(process.onExit().join().exitValue())
                .as(Files.readString(data.resolve("output")))
                .isZero();
    }
}
