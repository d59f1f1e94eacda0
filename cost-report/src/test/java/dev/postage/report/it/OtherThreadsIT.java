package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program whose handler has another thread do the work. */
@Tag("ci")
final class OtherThreadsIT {
    /** Its arguments are the messages, the worker's name and rounds, and a release: with 2.2, the worker sleeps. */
    private static final String RELAY = """
            public class Relay extends Thread {
                static String[] args;
                static int sum;
                Relay() { super(args[1]); }
                public void run() {
                    for (int i = Integer.parseInt(args[2]); i > 0; i--) sum += i;
                    if (getName().equals("buffers")) java.nio.ByteBuffer.allocateDirect(4096);
                    try { if (args[3].equals("2.2")) Thread.sleep(2); } catch (InterruptedException e) { return; }
                }
                static void handle() throws Exception {
                    for (int i = 0; i < 2000; i++) sum += i;
                    Relay relay = new Relay();
                    synchronized (relay) { relay.start(); relay.join(); }
                }
                public static void main(String[] words) throws Exception {
                    args = words;
                    for (int i = Integer.parseInt(args[0]); i > 0; i--) handle();
                }
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void compile() throws IOException {
        Path source = Files.writeString(folder.resolve("Relay.java"), RELAY);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-d", folder.resolve("classes").toString(), source.toString()))
                .isZero();
    }

    @Test
    void aBaselineWatchesTheWorkerUnderAnyName() throws Exception {
        assertThat(run("count --save-baseline main", "{env:THREAD} {env:STEPS} 2.1")
                        .ends(0)
                        .out())
                .contains("Relay: counted main, but not worker (");
        assertThat(run("count --baseline main", "sender 2000 2.1").ends(0).out())
                .startsWith("Passed: some costs have grown, but within the limits.\n\nMore work on other threads")
                .contains("Relay.run keeps sender busy.");

        String failure = run("count --baseline main --json report.json", "sender 100000 2.1")
                .ends(3)
                .out();
        assertThat(failure.lines().limit(5)).anyMatch(line -> line.contains("Relay.run keeps sender busy."));
        assertThat(CommandLineRun.of(folder, Map.of(), console -> console.execute("merge", "report.json"))
                        .out())
                .contains("Relay.run keeps sender busy.");
    }

    @Test
    void namesTheExpensiveOperationsThatItLeavesOut() throws Exception {
        assertThat(run("count --no-lines", "buffers 1000 2.1").ends(0).out())
                .containsIgnoringWhitespaces("per message, with 4,096 bytes allocated off the heap)");
    }

    @Test
    void anUpgradeCountsAllThreadsIfTheWorkerBeginsToWait() throws Exception {
        assertThat(run("upgrade org.yaml:snakeyaml 2.1 2.2", "worker 1000 {version}")
                        .ends(3)
                        .out())
                .contains("Counted all threads, because background threads have more waits than before.");
    }

    @Test
    void countsOnePoolPerMessageWithoutFillingTheHeap() throws Exception {
        Sources.compile(folder.resolve("pools"), "", Map.of("Pools", """
                public class Pools {
                    static Object work() { return String.format("%.1f %s", 1.5, java.time.LocalDate.parse("2020-01-01")); }
                    public static void main(String[] words) throws Exception {
                        for (int i = Integer.parseInt(words[0]); i > 0; i--) handle();
                    }
                    static void handle() throws Exception {
                        var pool = java.util.concurrent.Executors.newFixedThreadPool(1);
                        pool.submit(Pools::work).get();
                        pool.shutdown();
                    }
                }
                """));
        String command = "count --at 1000,2000 --varies --no-lines --delivery Pools#handle --threads pool-*-thread-1"
                + " --metric calls(Pools#work) --json - -- -Xmx300m -cp pools Pools {n}";

        Result report = ReportDocument.read(CommandLineRun.of(folder, command.split(" ", -1))
                        .ends(0)
                        .out())
                .result();

        assertThat(report.measured()
                        .get(0)
                        .steady()
                        .of(MetricId.parse("calls(Pools#work)").orElseThrow()))
                .isEqualTo(new Amount(1_000, 1_000));
    }

    private CommandLineRun run(String command, String arguments) throws IOException {
        String[] words =
                (command + " --at 20,40 --delivery Relay#handle -- -cp classes Relay {n} " + arguments).split(" ");
        Map<String, String> variables =
                new HashMap<>(RememberingMaven.install(Files.createTempDirectory(folder, "home")));
        // for the arguments that stand for the code, which a baseline must not record as input
        variables.putAll(Map.of("THREAD", "worker", "STEPS", "1000"));
        return CommandLineRun.of(folder, variables, console -> console.execute(words));
    }
}
