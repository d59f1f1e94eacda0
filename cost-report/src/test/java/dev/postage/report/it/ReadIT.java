package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.postage.report.launch.AgentJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests that JUnit runs in a JVM with the agent each have their own cost, as compiled as users' tests are. */
@Tag("ci")
final class ReadIT {
    /** What a JVM has left that ran the tests once. */
    private static Path once;

    /** As in the builds that Postage starts, C2 is on but leaves lukewarm code alone. */
    private static final List<String> LATE_C2 = List.of(
            "-XX:+UseSerialGC",
            "-XX:Tier4InvocationThreshold=500000",
            "-XX:Tier4MinInvocationThreshold=60000",
            "-XX:Tier4CompileThreshold=1500000",
            "-XX:Tier4BackEdgeThreshold=4000000");

    @TempDir
    private Path folder;

    @BeforeAll
    static void runTestsOnce(@TempDir Path shared) throws Exception {
        once = runTests(shared, LATE_C2, "", "once");
    }

    /** Run by the launcher in another JVM. */
    static final class Shop {
        private static int answer;

        /** 7 instructions and one array of 24 bytes. */
        @Test
        void cheap() {
            answer += new int[2].length;
        }

        /** A hundred such arrays in 1,106 instructions. */
        @RepeatedTest(3)
        void dear() {
            for (int i = 0; i < 100; i++) {
                answer += new int[2].length;
            }
        }
    }

    /** Runs the tests of the shop once for each argument. */
    static final class Launch {
        public static void main(String[] times) {
            for (String time : times) {
                SummaryGeneratingListener summary = new SummaryGeneratingListener();
                LauncherFactory.create()
                        .execute(
                                LauncherDiscoveryRequestBuilder.request()
                                        .selectors(selectClass(Shop.class))
                                        .build(),
                                summary);
                System.out.println(time + ": " + summary.getSummary().getTestsSucceededCount() + " passed, "
                        + Shop.answer + " made");
            }
        }
    }

    /** Runs the tests of the shop, and returns the folder of their counts file. */
    private static Path runTests(Path place, List<String> flags, String options, String... times) throws Exception {
        Path made = Files.createTempDirectory(place, "jvm");
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(flags);
        words.add("-javaagent:" + AgentJar.find() + "=out=" + made.resolve("counts/{pid}.counts") + ","
                + SuiteJvm.classCache() + options);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Launch.class.getName()));
        words.addAll(List.of(times));
        Process process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(made.resolve("tests.txt").toFile())
                .start();
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(Files.readString(made.resolve("tests.txt"))).contains(times[0] + ": 4 passed");
        return made.resolve("counts");
    }

    /** Adds what a JVM has left to the folder that is read. */
    private void add(Path counts) throws IOException {
        Path made = Files.createDirectories(folder.resolve("made"));
        try (Stream<Path> files = Files.list(counts)) {
            for (Path file : files.toList()) {
                Files.copy(file, made.resolve(file.getFileName()));
            }
        }
    }

    private CommandLineRun read(int exitCode, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("read", "made"));
        words.addAll(List.of(options));
        return CommandLineRun.of(folder, words.toArray(String[]::new)).ends(exitCode);
    }

    private static JsonNode json(CommandLineRun run) throws Exception {
        return new ObjectMapper().readTree(run.out());
    }

    @Test
    void eachTestHasItsOwnCost() throws Exception {
        add(once);

        JsonNode report = json(read(0, "--json", "-"));
        assertThat(report.at("/unit").asString()).isEqualTo("instructions outside intrinsics");
        assertThat(report.at("/points").findValuesAsString("method")).containsExactly("cheap", "dear");
        assertThat(report.at("/points/0/first")).isEqualTo(runs(1, 7, 1, 24));
        assertThat(report.at("/points/1/first")).isEqualTo(runs(1, 1_106, 100, 2_400));
        assertThat(report.at("/points/1/later")).isEqualTo(runs(2, 1_106, 100, 2_400));
    }

    private static JsonNode runs(long runs, long instructions, long blocks, long bytes) throws Exception {
        String counts = "{\"instructions\": %d, \"blocks\": %d, \"bytes\": %d}";
        String each = counts.formatted(instructions, blocks, bytes);
        String total = counts.formatted(runs * instructions, runs * blocks, runs * bytes);
        return new ObjectMapper()
                .readTree("{\"runs\": %d, \"total\": %s, \"lowest\": %s, \"highest\": %s}"
                        .formatted(runs, total, each, each));
    }

    @Test
    void sumsForksAndChecksThemAgainstLimitsAndABaseline() throws Exception {
        add(once);
        CommandLineRun first = read(0, "--baseline", "main", "--save-baseline", "main", "--limit", "*:blocks<=+0%");
        assertThat(first.err()).contains("growth was NOT CHECKED", "Saved baselines/main.tests");
        assertThat(first.out()).endsWith(": 2 cannot tell (not checked) (exit code 0)\n");
        add(runTests(folder, LATE_C2, "", "once", "again"));

        assertThat(json(read(0, "--json", "-", "--baseline", "main"))
                        .at("/points/0/first/runs")
                        .asLong())
                .isEqualTo(2);
        assertThat(read(3, "--limit", "*.dear:blocks<=99").out())
                .contains("Broken limits", "Shop.dear")
                .containsPattern("Shop.dear +objects +\\S+ +99\n")
                .doesNotContainPattern("Shop.cheap +objects");
        assertThat(read(0, "--no-baseline", "--limit", "*.dear:blocks<=100").out())
                .contains("1 pass, 1 counted (no limits) (exit code 0)");
    }

    @Test
    void callPathsBeginWithTests() throws Exception {
        String calls = "calls(" + Shop.class.getName() + "#dear)";
        add(runTests(folder, CommandLineProcess.FLAGS, ",tree=on,metrics=" + calls, "once"));

        read(0, "--flame", "tests.collapsed");
        assertThat(Files.readAllLines(folder.resolve("tests.collapsed")))
                .containsExactly(Shop.class.getName() + ".cheap() 7", Shop.class.getName() + ".dear() 3318");

        read(0, "--flame", "tests.html");
        assertThat(folder.resolve("tests.html")).content().contains("\"isOwnClass\":[1]", "\"ownIsGuessed\":false");

        read(3, "--flame", "calls.collapsed", "--metric", calls, "--limit", "*.dear:" + calls + "<=0");
        assertThat(Files.readAllLines(folder.resolve("calls.collapsed")))
                .containsExactly(Shop.class.getName() + ".dear() 3");
    }

    @Test
    void reportsAKilledJvmAsMissing() throws Exception {
        add(once);
        Files.writeString(folder.resolve("made/1.counts.owner"), "1 0");

        assertThat(read(0).out()).contains("Missing: 1.counts.");
        assertThat(read(4, "--limit", "*:blocks<=1000").out()).contains("(not comparable) (exit code 4)");
        assertThat(read(4, "--save-baseline", "main").out()).endsWith("(exit code 4)\n");
    }
}
