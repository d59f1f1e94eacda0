package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ServiceProcess;
import dev.postage.report.launch.programs.Obedient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ProcessesTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    private final Cleanup cleanup = new Cleanup();

    @AfterEach
    void endEverything() {
        cleanup.close();
    }

    private ServiceProcess start(Duration limit, String... arguments) throws LaunchException, InterruptedException {
        return Processes.service("the broker", TestPrograms.command(Obedient.class, arguments), limit, cleanup);
    }

    @Test
    void answersRequestsUntilItIsStopped() throws Exception {
        ServiceProcess service = start(LONG, "ready amqp://127.0.0.1:1/");
        assertThat(service.greeting()).isEqualTo("amqp://127.0.0.1:1/");
        service.request("fill queue 10", "fill a queue", LONG);
        service.request("delete queue", "delete a queue", LONG);
        assertThat(service.failure()).isEmpty();
        service.close();
        assertThat(service.failure().orElseThrow())
                .hasMessageStartingWith("the broker exited with code 0")
                .extracting(ProcessException::lastLines, InstanceOfAssertFactories.list(String.class))
                .endsWith("stopped as asked");
    }

    /** A broker may have to be downloaded through a proxy. */
    @Test
    void inheritsProxyAndCacheVariables() throws Exception {
        Map<String, String> environment =
                Map.of("http_proxy", "http://127.0.0.1:1", "NO_PROXY", "a", "XDG_CACHE_HOME", "/c", "SECRET", "b");
        JavaHome java = JavaHome.choose(Optional.empty(), Map.of());
        Program program = new Program(
                List.of("-cp", TestPrograms.classes().toString(), Obedient.class.getName(), "environment"),
                Path.of(""));
        ServiceProcess service = new PlainJvm(java, environment, Path.of("/tmp"))
                .client("the feeder", program, RunningBroker.at("unused"), cleanup);
        assertThat(service.greeting().split(" "))
                .contains("http_proxy", "NO_PROXY", "XDG_CACHE_HOME")
                .doesNotContain("SECRET");
    }

    @Test
    void saysWhyItCouldNotStart() {
        assertThatThrownBy(() -> start(LONG, "refuse"))
                .isInstanceOf(LaunchException.class)
                .hasMessage("the broker could not become ready. See its output")
                .extracting("lastLines")
                .isEqualTo(List.of("the password is wrong: correct the address"));
    }

    @Test
    void saysThatItDiedBeforeItWasReady() {
        assertThatThrownBy(() -> start(LONG, "die"))
                .isInstanceOf(LaunchException.class)
                .hasMessageStartingWith("the broker exited with code 7 before it could become ready")
                .extracting(
                        failure -> ((LaunchException) failure).lastLines(),
                        InstanceOfAssertFactories.list(String.class))
                .containsExactly("something about a port");
    }

    @Test
    void timesOutIfAServiceIsNotReady() {
        assertThatThrownBy(() -> start(SHORT, "sleep"))
                .isInstanceOf(LaunchException.class)
                .hasMessageStartingWith("the broker did not become ready within 0.3 s");
        assertThat(ProcessHandle.current().descendants().filter(ProcessesTest::isObedient))
                .isEmpty();
    }

    private static boolean isObedient(ProcessHandle process) {
        return process.info()
                .commandLine()
                .filter(line -> line.contains("Obedient"))
                .isPresent();
    }

    @Test
    void reportsARefusedRequest() throws Exception {
        ServiceProcess service = start(LONG, "ready");
        assertThatThrownBy(() -> service.request("refuse", "fill a queue", LONG))
                .isInstanceOf(ProcessException.class)
                .hasMessage("the broker could not fill a queue. See its output")
                .extracting("lastLines")
                .isEqualTo(List.of("the queue is taken: choose another name"));
    }

    @Test
    void reportsAnExitDuringARequest() throws Exception {
        ServiceProcess service = start(LONG, "ready");
        assertThatThrownBy(() -> service.request("die", "fill a queue", LONG))
                .isInstanceOf(ProcessException.class)
                .hasMessageStartingWith("the broker exited with code 9 before it could fill a queue");
    }

    @Test
    void timesOutIfARequestIsNotAnswered() throws Exception {
        ServiceProcess service = start(LONG, "ready");
        assertThatThrownBy(() -> service.request("ignore", "fill a queue", SHORT))
                .isInstanceOf(ProcessException.class)
                .hasMessageStartingWith("the broker did not fill a queue within 0.3 s");
    }

    @Test
    void ignoresALateAnswerToAnEarlierRequest() throws Exception {
        ServiceProcess service = start(LONG, "ready");
        assertThatThrownBy(() -> service.request("late", "fill a queue", SHORT)).isInstanceOf(ProcessException.class);
        assertThatThrownBy(() -> service.request("refuse", "delete a queue", LONG))
                .isInstanceOf(ProcessException.class)
                .hasMessage("the broker could not delete a queue. See its output")
                .extracting("lastLines")
                .isEqualTo(List.of("the queue is taken: choose another name"));
    }

    @Test
    void closingTheCleanupStopsAService() throws Exception {
        ServiceProcess service = start(LONG, "ready");
        cleanup.close();
        assertThat(service.failure().orElseThrow()).hasMessageStartingWith("the broker exited with code 0");
    }
}
