package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A service that is given by its start script. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
final class StartScriptIT {

    private static final String LOAD = "curl -fsS --noproxy '*' -d @order 'http://127.0.0.1:{port}/orders?[1-{n}]'";

    /** It parses the version, runs a helper, changes its directory, ignores JAVA_OPTS and does not use exec. */
    private static final String HAND_WRITTEN = """
            java -version 2>&1 | head -n 1 | grep -q ' version "' || exit 9
            java -cp target/classes shop.Books no-port 2>/dev/null
            cd target
            export DB_PASSWORD=opal-7731
            java -Dapp.pid=$$ -Dcache.size=4096 -Dapi.token=jade-4410 -Dmarker="$PWD" -cp books.jar shop.Books "$1"
            echo stopped >>../ended
            """;

    @TempDir
    private Path folder;

    private BookService service;

    @BeforeEach
    void build() throws IOException {
        service = new BookService(folder);
        service.write("");
        Files.writeString(folder.resolve("order"), "x");
    }

    @AfterEach
    void leavesNoJvmBehind() {
        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
                .noneMatch(line -> line.contains("-Dmarker=" + folder));
    }

    @Test
    void measuresTheJvmThatItStartsAndNamesTheLineOfARegression() throws Exception {
        script(HAND_WRITTEN);
        run("count", "--save-baseline", "main", "--no-lines").ends(0);

        assertThat(folder.resolve("ended")).hasContent("stopped");
        assertThat(folder.resolve("baselines/main.txt"))
                .content()
                .contains("books POST /orders", "-Dcache.size=4096", "-Dapi.token=***", "-Dapp.pid=***")
                .doesNotContain("jade", "opal");

        service.write("for (int i = 0; i < 100; i++) new Order(i);");
        assertThat(run("count", "--baseline", "main").ends(3).out()).contains("POST /orders", BookService.EXTRA_LINE);
    }

    @Test
    void initWritesAConfigurationWithTheScript() throws Exception {
        script("exec \"$JAVA_HOME/bin/java\" $JAVA_OPTS -jar target/books.jar \"$@\"");
        run("init").ends(0);

        assertThat(folder.resolve("postage.yaml")).content().contains("name: books\n", "script: bin/books.sh\n");
        assertThat(CommandLineRun.of(folder, "bench-code", "--no-lines").ends(0).out())
                .contains("books POST /orders");
    }

    @Test
    void stopsAServiceThatItPutsInTheBackground() throws Exception {
        script("nohup java -Dmarker=\"$PWD\" -jar target/books.jar \"$1\" >/dev/null 2>&1 &");

        assertThat(run("count").ends(1).out())
                .contains("bin/books.sh exited before the service was ready", "in the foreground");
    }

    @Test
    void saysWhatItCannotRepeat() throws Exception {
        script("touch settings; java -Dsettings=settings -jar target/books.jar \"$1\"; rm settings");
        assertThat(run("count").ends(1).out()).contains("settings to Java, and it is deleted when the service stops");

        assertThat(CommandLineRun.of(folder, "count", "--", "bin/books.sh", "{n}")
                        .ends(2)
                        .err())
                .contains("bin/books.sh is a start script, which only works for a service");

        Files.setPosixFilePermissions(folder.resolve("bin/books.sh"), PosixFilePermissions.fromString("rw-------"));
        assertThat(run("count").ends(1).out()).contains("chmod +x bin/books.sh");
    }

    private void script(String body) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve("books.sh");
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private CommandLineRun run(String command, String... options) throws IOException {
        return CommandLineRun.of(
                folder,
                Stream.of(
                                List.of(command, "--at", "1,30,60", "--load", LOAD),
                                List.of(options),
                                List.of("--", "bin/books.sh", "{port}"))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
