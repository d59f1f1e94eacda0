package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Messages;
import dev.postage.report.launch.programs.Obedient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class BenchCodeIT {
    private static final String CONFIGURATION = """
            schema: 1
            messages: 12
            classPath: %1$s
            brokers:
              good: {main: %2$s, arguments: ["ready amqp://127.0.0.1:1/", broker]}
              refusing: {main: %2$s, arguments: refuse}
            feeder: {main: %2$s, arguments: [ready, feeder, "{broker}"]}
            scenarios:
              - {name: good, main: %3$s, arguments: [plain, "{queue}", "{n}"], delivery: %3$s#handle}
              - {name: forgetful, main: %3$s, arguments: [forgetful, "{queue}", "{n}"], delivery: %3$s#handle}
              - {name: hanging, main: %3$s, arguments: [hang, "{queue}", "{n}"], delivery: %3$s#handle, default: false}
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeConfiguration() throws Exception {
        Path classes = Path.of("target", "test-classes").toAbsolutePath();
        String text = CONFIGURATION.formatted(classes, Obedient.class.getName(), Messages.class.getName());
        Files.writeString(folder.resolve("postage.yaml"), text);
    }

    private CommandLineRun bench(String... options) throws Exception {
        return CommandLineRun.of(folder, with(new String[] {"bench-code"}, options));
    }

    @Tag("ci")
    @Test
    void reportsTheOtherScenariosIfOneFails() throws Exception {
        measuresTheOthers(bench().ends(1));
    }

    @Tag("ci")
    @Test
    void scenariosMeasuredAtOnceLeaveNothingBehindEither() throws Exception {
        measuresTheOthers(bench("--jobs", "2").ends(1));
    }

    @Test
    void jobsAreFromOneToSixtyFour() throws Exception {
        assertThat(bench("--jobs", "0").ends(2).err()).contains("--jobs 0 is out of range: use a number from 1 to 64");
        assertThat(bench("--jobs", "65").ends(2).err())
                .contains("--jobs 65 is out of range: use a number from 1 to 64");
    }

    private void measuresTheOthers(CommandLineRun run) throws Exception {
        assertThat(run.out())
                .containsPattern("good +[0-9.,]+ +1.0 +32.0 ")
                .contains("forgetful", "expected 1 delivery but counted 0");
        List<String> orders = Files.readAllLines(folder.resolve("feeder"));
        assertThat(orders).filteredOn(order -> order.startsWith("fill ")).hasSize(4);
        assertThat(orders).filteredOn(order -> order.startsWith("delete ")).hasSize(4);
        assertThat(orders).last().isEqualTo("stop");
        assertThat(Files.readAllLines(folder.resolve("broker"))).containsExactly("stop");
    }

    @Tag("ci")
    @Test
    void aHangingScenarioIsEndedInTimeAndItsQueueDeleted() throws Exception {
        CommandLineRun run =
                bench("--scenario", "hanging", "--time-limit", "2s").ends(1);
        assertThat(run.out()).contains("'hanging' with 1 delivery did not finish within 2 s and was killed");
        assertThat(Files.readAllLines(folder.resolve("feeder")))
                .hasSize(3)
                .satisfies(orders ->
                        assertThat(orders.get(1) + " 1").isEqualTo(orders.get(0).replace("fill", "delete")));
    }

    @Tag("ci")
    @Test
    void writesPartialResultsAfterASignal() throws Exception {
        String[] scenarios = {"bench-code", "--scenario", "good", "--scenario", "hanging"};
        CommandLineProcess run =
                CommandLineProcess.start(folder, with(scenarios, "--json", "part.json", "--markdown", "part.md"));
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> run.jvms().stream().anyMatch(BenchCodeIT::hangs));
        run.process().destroy();
        String missing = "not measured, because the command was stopped first";
        assertThat(run.ends(128 + 15).out())
                .containsPattern("good +[0-9.,]+ +1.0 +32.0 ")
                .contains(missing)
                .endsWith("1 fail (error), 1 counted (no limits) (stopped)\n");
        assertThat(run.err()).isEmpty();
        JsonNode part = new ObjectMapper().readTree(Files.readString(folder.resolve("part.json")));
        assertThat(part.at("/scenarios/0/steady/blocks/difference").asLong()).isEqualTo(12);
        assertThat(part.at("/scenarios/1/failure").asString()).isEqualTo(missing);
        assertThat(folder.resolve("part.md")).content().contains("good", missing);
    }

    private boolean isFilled() throws Exception {
        Path orders = folder.resolve("feeder");
        return Files.exists(orders) && Files.readString(orders).contains("fill ");
    }

    private static String[] with(String[] options, String... more) {
        return Stream.of(options, more).flatMap(Stream::of).toArray(String[]::new);
    }

    @Test
    void explainsInOneSentenceWhyABrokerCannotStart() throws Exception {
        CommandLineRun run = bench("--broker", "refusing").ends(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).isEqualTo("""
                        postage: the broker 'refusing' could not become ready. See its output
                          | the password is wrong: correct the address
                        """);
    }

    @Tag("ci")
    @Test
    void theTerminationSignalLeavesNoProcessQueueOrFile() throws Exception {
        CommandLineProcess run = CommandLineProcess.start(folder, "bench-code", "--scenario", "hanging");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                // broker, feeder and, once the queue is filled, the scenario; not by its command line, whose long list
                // of
                // intrinsics the VM cuts off before the main class
                .until(() -> isFilled() && run.jvms().size() == 3);
        List<ProcessHandle> descendants = run.jvms();
        assertThat(descendants).hasSize(3);
        run.process().destroy();
        run.ends(128 + 15);
        assertThat(descendants).noneMatch(ProcessHandle::isAlive);
        assertThat(Files.readAllLines(folder.resolve("feeder")))
                .hasSize(3)
                .satisfies(orders ->
                        assertThat(orders.get(1) + " 1").isEqualTo(orders.get(0).replace("fill", "delete")))
                .endsWith("stop");
        assertThat(Files.readAllLines(folder.resolve("broker"))).containsExactly("stop");
    }

    /** {@code ProcessHandle} does not give the arguments of a long command line. */
    private static boolean hangs(ProcessHandle jvm) {
        try {
            return Files.readString(Path.of("/proc/" + jvm.pid(), "cmdline")).contains("\0hang\0");
        } catch (IOException ended) {
            return false;
        }
    }
}
