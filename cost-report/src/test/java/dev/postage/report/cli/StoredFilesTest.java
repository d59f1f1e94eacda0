package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.runs.Counts;
import dev.postage.report.sample.StoredRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file of each version of each format opens, and shows the numbers that it holds. */
final class StoredFilesTest {
    private static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "version {0}")
    @CsvSource({
        "1, baselines, version-1, raw, 55976000, 153000, 7352000",
        "2, baselines, version-2, raw, 424450, 1020, 48400",
        "3, baselines, version-3-measured, shop.Till, 161000, 2000, 56000",
        "4, ea548768/baselines, retained, Leak, 185000, 4000, 120000"
    })
    void baselineOfScenarios(
            int version, String place, String name, String scenario, long instructions, long objects, long bytes)
            throws IOException {
        Baselines baselines = new Baselines(RESOURCES.resolve(place));

        assertThat(baselines.file(name)).content().contains("baseline-version " + version + "\n");
        assertThat(steady(baselines.read(name), scenario)).isEqualTo(new Counts(instructions, objects, bytes));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "postage tests 1, suite, bcf328e, Suite.repeats(I)V later, 327, 21, 504",
        "baseline-version 4, stored/03a0c88/baselines, suite, ShopTest.opens()V first, 266981, 387, 30064",
        "baseline-version 5, 8cb5178/baselines, suite, ShopTest.orders()V first, 15284, 208, 9728",
        "baseline-version 6, 66019e04/baselines, suite, ShopTest.orders()V first, 15286, 208, 10072",
        "baseline-version 7, 5d0d83e4/baselines, suite, ShopTest.namesInALargeJob()V first, 262745, 44, 2104",
        "baseline-version 8, ea548768/baselines, suite, ShopTest.orders()V first, 2089, 160, 5120",
        "baseline-version 9, 14fe90ba/baselines, suite, TillTest.bills()V first, 2840108, 3729, 212824",
        "baseline-version 10, stored/1209966d/baselines, suite, ShopTest.orders()V first, 32724, 887, 31328"
    })
    void baselineOfTests(
            String version, String place, String name, String test, long instructions, long objects, long bytes)
            throws IOException {
        SuiteBaseline baseline = new SuiteBaseline(new Baselines(RESOURCES.resolve(place)), name);

        assertThat(baseline.file()).content().contains(version + "\n");
        assertThat(steady(baseline.read().orElseThrow().file(), test))
                .isEqualTo(new Counts(instructions, objects, bytes));
    }

    @ParameterizedTest(name = "version {0}")
    @CsvSource({
        "1, stored/2a86b3a/order.tree, Shop.main(String[]);Shop.order(int) 2086000",
        "2, baselines/call-tree-2.tree, shop.Till.main(String[]);shop.Till.add(int) 7000",
        "3, stored/03a0c88/order.tree, Shop.main(String[]);Shop.order(int) 2086000",
        "4, baselines/call-tree-4.tree, shop.Till.main(String[]);shop.Till.add(int) 4000"
    })
    void callTree(int version, String name, String path) {
        Path tree = RESOURCES.resolve(name);

        run(0, "flame", "--diff", tree.toString(), tree.toString(), "-o", "paths.collapsed");

        assertThat(tree).content().contains("call-tree-version " + version + "\n");
        assertThat(folder.resolve("paths.collapsed")).content().contains(path + " ");
    }

    @ParameterizedTest(name = "{0}/{1}")
    @CsvSource(delimiter = '|', textBlock = """
            stored/2a86b3a  | count.json           | 0 | 2,092.0
            suite           | bcf328e.json         | 3 | Suite.repeats
            suite           | merged-schema-2.json | 3 | +23.8
            8cb5178         | suite.json           | 3 | Shop.java:11
            66019e04        | compare.json         | 3 | shop.Sku#valid +1200%
            5d0d83e4        | count.json           | 0 | 4,691.0
            ea548768        | compare.json         | 3 | Shop#isName +390%
            14fe90ba        | merged.json          | 3 | Shop#order +4300%
            stored/3cf8a6b0 | compare.json         | 3 | 52,006
            stored/1209966d | compare.json         | 3 | 52,006
            """)
    void result(String place, String name, int exitCode, String shown) throws IOException {
        run(exitCode, "report", file(place, name).toString(), "-o", "report.html");

        assertThat(folder.resolve("report.html")).content().contains(shown);
    }

    @ParameterizedTest(name = "{0}/{1}")
    @CsvSource(delimiter = '|', textBlock = """
            suite           | bcf328e.counts    | 756 50 1,200
            stored/03a0c88  | suite.counts      | 32,765 887 31,328
            8cb5178         | suite-same.counts | 15,284 208 9,728
            66019e04        | suite-same.counts | 15,286 208 10,072
            5d0d83e4        | suite-same.counts | 2,089 160 5,120
            ea548768        | suite-same.counts | 2,089 160 5,120
            14fe90ba        | suite-same.counts | 2,115 160 5,120
            stored/3cf8a6b0 | suite.counts      | 32,958 888 31,448
            stored/1209966d | suite.counts      | 32,765 887 31,328
            """)
    void countsOfTests(String place, String name, String row) throws IOException {
        String table = run(0, "read", file(place, name).toString(), "--no-baseline");

        assertThat(table.replaceAll(" +", " ")).contains(row);
    }

    @Test
    void aResultOfJmhIsRecognised() throws IOException {
        Files.writeString(folder.resolve("jmh.json"), "[{\"jmhVersion\": \"1.37\", \"benchmark\": \"shop.Till.add\"}]");
        TestConsole console = new TestConsole(folder, Map.of());

        assertThat(console.execute("report", "jmh.json")).isEqualTo(2);
        assertThat(console.err()).contains("this is a result of JMH", "postage report -- -jar benchmarks.jar");
    }

    @Test
    void countsOfTheFirstAgent() throws IOException {
        RawCounts counts = CountsReader.read(file("stored/2a86b3a", "order.counts"));

        assertThat(counts.deliveries()).isEqualTo(4);
        assertThat(counts.methods()).anyMatch(method -> method.name().equals("order"));
        assertThat(counts.types()).contains("int[]");
    }

    @Test
    void countsWithASecondDigestOfEachResource() throws IOException {
        RawCounts counts = CountsReader.read(file("stored/3cf8a6b0", "suite.counts"));

        assertThat(counts.code().orElseThrow().resources().orElseThrow())
                .extracting(OwnResource::digest)
                .containsExactly(16_911);
    }

    @ParameterizedTest(name = "schema {0}")
    @CsvSource({"1, stored/2a86b3a, classes, order", "2, stored/bcf328e, target/importer.jar, row"})
    void configuration(int schema, String place, String classPath, String name)
            throws IOException, ConfigurationException {
        Path file = Files.copy(RESOURCES.resolve(place).resolve("postage.yaml"), folder.resolve("postage.yaml"));
        Files.createDirectories(folder.resolve(classPath));

        ConfiguredScenario only =
                Configuration.read(file, Optional.empty()).scenarios().get(0);

        assertThat(file).content().startsWith("schema: " + schema + "\n");
        assertThat(only.scenario().name()).isEqualTo(name);
        assertThat(only.limits()).hasSize(1);
    }

    @Test
    void storedAmqpMessage() {
        String message = run(
                0,
                "amqp",
                "load",
                "--hex-lines",
                RESOURCES.resolve("stored/2a86b3a/stored.hex").toString());

        // a header that says durable, priority 3 and 20 seconds to live, and the data section "body"
        assertThat(message).startsWith("005370c009034150037000004e20").contains("005375a004626f6479");
    }

    /** The instructions, objects and bytes of an entry, without its further metrics. */
    private static Counts steady(BaselineFile baseline, String entry) {
        return baseline.scenarios().get(entry).figures().steady().filter(metric -> false);
    }

    /** A file in a folder of the resources, or in that folder's archive. */
    private Path file(String place, String name) throws IOException {
        Path plain = RESOURCES.resolve(place).resolve(name);
        if (Files.exists(plain)) {
            return plain;
        }
        new StoredRelease(place).copyTo(folder);
        return folder.resolve(name);
    }

    private String run(int exitCode, String... words) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(words)).as(console::err).isEqualTo(exitCode);
        return console.out();
    }
}
