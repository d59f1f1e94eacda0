package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline is recorded beside the tests, and holds under every launcher and on every machine. No test changes it. */
@Tag("ci")
class BaselinesIT {
    private static final String SAMPLES = "dev.postage.junit.samples.";
    private static final String GROWTH = "--select-method=" + SAMPLES + "FrameCosts#growth";
    private static final String CALLS = "--select-class=" + SAMPLES + "CallCosts";
    private static final String PRICES = "calls(" + SAMPLES + "CallCosts.Prices#";
    private static final String PARALLEL = "--config=junit.jupiter.execution.parallel.enabled=true";
    private static final String CONCURRENT = "--config=junit.jupiter.execution.parallel.mode.default=concurrent";

    @TempDir
    private static Path project;

    private static Console.Ended recording;

    @BeforeAll
    static void recordBaselines() throws IOException, InterruptedException {
        Files.createDirectories(project.resolve("src/test"));
        recording = new Console(project, Map.of("CI", "false")).run(List.of(), GROWTH, CALLS);
        assertThat(recording.exitCode()).as(recording.out()).isZero();
    }

    @Test
    void recordsAnExactCostBesideTheTests() {
        assertThat(recording.out())
                .contains(SAMPLES + "FrameCosts#growth: 9.0 instructions, 1.0 objects, 80.0 bytes per message (exact)");
        assertThat(project.resolve("src/test/postage/" + SAMPLES + "FrameCosts.txt"))
                .exists();
    }

    @Test
    void recordsTheCallsThatHaveLimits() {
        assertThat(project.resolve("src/test/postage/" + SAMPLES + "CallCosts.txt"))
                .content()
                .contains(" 1 16 " + PRICES + "<init>)=1 " + PRICES + "objects)=1\n");
    }

    @Test
    void holdsOnABuildServerWithAssertionsAnotherLocaleAndParallelTests() throws IOException, InterruptedException {
        List<String> options = List.of(
                "-ea",
                "-Duser.language=de",
                "-Duser.country",
                "-Duser.timezone=Asia/Tokyo",
                "-Dfile.encoding=ISO-8859-1",
                "--add-opens=java.base/java.lang=ALL-UNNAMED");
        Console.Ended ended = Console.onBuildServer(project).run(options, GROWTH, PARALLEL, CONCURRENT);
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.out()).contains("1.0 objects, 80.0 bytes per message (unconfirmed, one JVM)");
    }

    @Test
    void failsWhenPropertiesAndConfigurationParametersMakeATestGrow() throws IOException, InterruptedException {
        List<String> options = List.of("-ea", "-Duser.language=ja", "-Dmore.arrays=1", "-Dmore.calls=2");
        Console.Ended ended =
                Console.local(project).run(options, GROWTH, CALLS, "--config=frame.size=400", PARALLEL, CONCURRENT);
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.failureOf("growth"))
                .containsPattern(
                        "\\nFrameCosts.allocate\\(FrameCosts.java:\\d+\\) allocates byte\\[]: \\+416 bytes, \\+1 object")
                .contains("Error: 832.0 bytes per message exceeds")
                .contains("2.0 objects per message exceeds the limit of 1.0 (the baseline)");
        assertThat(ended.failureOf("looksUp"))
                .contains("3.0 " + PRICES + "objects) per message exceeds the limit of 1.0 (the baseline)");
    }

    /** A test that usually takes one JVM gets a second one to find a leak. */
    @Test
    void aLeakBreaksTheDefaultLimitAndWhatJUnitKeepsIsLeftOut() throws IOException, InterruptedException {
        assertThat(project.resolve("src/test/postage/" + SAMPLES + "CallCosts.txt"))
                .content()
                .contains("retained.objects<=")
                .doesNotContain("metric retained.");

        Console.Ended leaking = Console.local(project).run(List.of("-Dleaks=true"), CALLS);

        assertThat(leaking.failureOf("looksUp")).contains("retained", "CallCosts$Prices");
    }

    @Test
    void countsWhatAWeaverAddsAgainstABaselineRecordedWithoutIt(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path configuration = Files.writeString(folder.resolve("aop.xml"), """
                <aspectj>
                  <aspects><aspect name="dev.postage.junit.samples.Audit"/></aspects>
                  <weaver><include within="dev.postage.junit.samples.*"/></weaver>
                </aspectj>""");
        List<String> options = List.of(
                "-javaagent:" + weaver(),
                "-Dorg.aspectj.weaver.loadtime.configuration=" + configuration.toUri(),
                "-Dshop.name=Caf\u00e9 Noir",
                "-Xmx2500m",
                "-XX:ActiveProcessorCount=1");
        Console.Ended ended = Console.local(project).run(options, GROWTH);
        assertThat(ended.exitCode()).as(ended.out()).isEqualTo(1);
        // 80 bytes of the test, and 2,000 in a heap of two whole gigabytes with their header
        assertThat(ended.out())
                .contains(
                        "2,096.0 bytes per message",
                        "2.0 objects per message exceeds the limit of 1.0 (the baseline)",
                        "Audit.log(")
                .contains("Measured without -XX:ActiveProcessorCount=1.");
    }

    private static String weaver() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.contains("aspectjweaver"))
                .findFirst()
                .orElseThrow();
    }
}
