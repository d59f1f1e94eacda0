package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.MethodName;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A suite's baseline from Linux, whose test builds a path: 1,000 instructions of its own, and 100,000 in the JDK. */
final class ReadPlatformTest extends ReadCommandFixture {
    private static final String COUNTS = "suite.counts";

    @BeforeEach
    void saveBaseline() throws IOException {
        count("adds", "os.name=Linux", "1", 1_000, 100_000);
        read(0, COUNTS, "--save-baseline", "main");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            another processor                | os.arch=aarch64             | 1           | 1000  | 100000 | 0 | another platform
            another release                  | java.runtime.version=21.0.1 | 1           | 1000  | 100000 | 4 | different conditions
            unchanged                        | os.name=Windows 11          | 1           | 1000  | 221000 | 0 | put down to the platform
            a harmless edit                  | os.name=Windows 11          | 2           | 1000  | 221000 | 4 | Cannot tell
            a new call                       | os.name=Windows 11          | hashCode()  | 1003  | 221000 | 4 | Cannot tell
            a call that no platform explains | os.name=Windows 11          | hashCode()  | 1003  | 900000 | 3 | Cart.add
            twice the work                   | os.name=Windows 11          | 2           | 2000  | 442000 | 3 | Cart.add
            twice the work at half the price | os.name=Windows 11          | 2           | 2000  | 100000 | 4 | Cannot tell
            an update and a harmless edit    | java.runtime.version=17.0.1 | 2           | 1000  | 120000 | 0 | another platform
            an update and a larger constant  | java.runtime.version=17.0.1 | 2           | 1000  | 150000 | 4 | Cannot tell
            an update and a new call         | java.runtime.version=17.0.1 | hashCode()  | 1003  | 140000 | 3 | Cart.add
            """)
    void tellsThePlatformsGrowthFromTheProgramsOwn(
            String change, String platform, String value, long own, long jdk, int exitCode, String text)
            throws IOException {
        count("adds", platform, value, own, jdk);
        assertThat(read(exitCode, COUNTS, "--baseline", "main").out())
                .as(change)
                .containsIgnoringWhitespaces(text)
                .doesNotContain("Not in the baseline", "does not have");
    }

    @Test
    void adjustsTheUsersLimitsOnGrowthButNotFixedOnes() throws IOException {
        count("adds", "os.name=Mac OS X", "1", 1_000, 221_000);
        read(0, COUNTS, "--baseline", "main", "--strict", "--limit", "*:instructions<=+0%");
        read(3, COUNTS, "--baseline", "main", "--limit", "*:instructions<=200000");
    }

    @Test
    void savingSomeTestsOnAnotherPlatformKeepsTheOthers() throws IOException {
        count("pays", "os.name=Windows 11", "1", 1_000, 221_000);
        read(0, COUNTS, "--save-baseline", "main");
        count("adds", "os.name=Linux", "2", 1_000, 221_000);
        assertThat(read(3, COUNTS, "--baseline", "main").out()).doesNotContain("another platform");
    }

    @Test
    void aBaselineWithoutItsSystemKeepsItsVerdictsAndItsEntries() throws IOException {
        Path file = folder.resolve("baselines/main.tests");
        Files.writeString(
                file, Files.readString(file).replaceAll("  condition os.name .*\n| \\| package JDK[^|]*\\d", ""));
        count("adds", "os.name=Linux", "2", 1_000, 221_000);
        read(3, COUNTS, "--baseline", "main");
        count("pays", "os.name=Linux", "1", 1_000, 100_000);
        read(0, COUNTS, "--save-baseline", "main");
        assertThat(file).content().contains("adds()V", "pays()V", "\n  condition os.name Linux");
    }

    /** @param platform the one condition that may differ from the baseline's, as {@code NAME=VALUE} */
    private void count(String test, String platform, String value, long own, long jdk) throws IOException {
        String source = "class Cart { void add() { java.nio.file.Path.of(\"a\").getName(" + value + "); } }";
        CodeCounts code = new CodeCounts(
                List.of(new CodeCounts.ClassFile(
                        false, Sources.classFiles(folder, "Cart", source).get(0))),
                List.of(new CodeCounts.Method(new MethodName("Cart", "add", "()V"))),
                List.of(new CodeCounts.Point(NONE, NONE, List.of(new CodeCounts.Use(0, own, 0, 0)), 0, "")));
        Map<String, String> conditions = new HashMap<>(Map.of("os.name", "Linux", "os.arch", "amd64"));
        conditions.put(platform.split("=", 2)[0], platform.split("=", 2)[1]);
        CountsWriter.write(
                CartCountsFile.file(List.of(once(test, "()V", own + jdk)), code, conditions), folder.resolve(COUNTS));
    }
}
