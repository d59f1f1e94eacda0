package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.process.Command;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shell scripts stand in for the service, because none of this depends on the agent. */
final class RunningServiceTest {

    private static final String IDLE = "echo up; exec sleep 600";

    private final Cleanup cleanup = new Cleanup();
    private Duration limit = Duration.ofMinutes(1);
    private Set<String> hidden = Set.of();

    @TempDir
    private Path folder;

    @AfterEach
    void endProcesses() {
        cleanup.close();
    }

    @Test
    void findsATextThatIsPrintedInPieces() throws Exception {
        RunningService service = start(
                "printf 'Star'; sleep 0.2; printf 'ted in 2 s'; exec sleep 600", "echo {n} $TOKEN >sent", "Started in");
        service.awaitReady();
        service.load(12, OptionalLong.empty());

        assertThat(folder.resolve("sent")).hasContent("12 sesame");
    }

    @Test
    void saysWhyAServiceIsNotReady() {
        assertThatThrownBy(() -> start("echo no database; exit 3", "", "up").awaitReady())
                .hasMessageStartingWith("the service exited with code 3 before it was ready: see its output")
                .extracting("lastLines")
                .isEqualTo(List.of("no database"));
        limit = Duration.ofMillis(100);
        assertThatThrownBy(() -> start(IDLE, "", "Started").awaitReady())
                .hasMessageStartingWith("the service was not ready within 0.1 s: it has not printed");
    }

    @Test
    void refusesAPortThatIsInUse() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            for (String ready : List.of("", "localhost:", "http://ann:sesame@localhost:")) {
                assertThatThrownBy(() -> start(IDLE, "", ready + other.getLocalPort()))
                        .hasMessageStartingWith("another process already listens on port " + other.getLocalPort());
            }
        }
    }

    @Test
    void killsALoadThatHangs() {
        limit = Duration.ofMillis(100);
        assertThatThrownBy(() -> start(IDLE, "exec sleep {n}", "up").load(600, OptionalLong.empty()))
                .hasMessageStartingWith("the load command with n = 600 did not finish within 0.1 s");
    }

    @Test
    void quotesAFailedLoadWithoutItsSecrets() {
        assertThatThrownBy(() -> start(IDLE, "echo denied $TOKEN password=opal; exit 22", "up")
                        .load(1, OptionalLong.empty()))
                .hasMessageContaining("failed with exit code 22: see its output")
                .hasMessageNotContaining("denied")
                .extracting("lastLines")
                .isEqualTo(List.of("denied *** password=***"));
    }

    @Test
    void quotesTheAddressThatALoadUses() {
        // as with a port among the service's arguments
        hidden = Set.of("48213", "7731");

        assertThatThrownBy(() -> start(IDLE, "echo -b localhost:48213 refused 7731; exit 7", "up")
                        .load(1, OptionalLong.empty()))
                .extracting("lastLines")
                .isEqualTo(List.of("-b localhost:48213 refused ***"));
    }

    private RunningService start(String script, String load, String ready) throws LaunchException {
        SortedMap<String, String> environment = new TreeMap<>(Map.of("PATH", System.getenv("PATH"), "TOKEN", "sesame"));
        return new RunningService(
                new Command(List.of("/bin/sh", "-c", script), environment, folder).hiding(hidden),
                new Load(load, ready),
                RunningService.freePort(),
                environment,
                new ScenarioLauncher(Optional.empty(), limit, cleanup),
                Processes.discarding());
    }
}
