package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the meter's fast path with the plain one. */
@Tag("ci")
class FastPathIT {
    /** By the arguments of {@link #run}, so that tests share their JVMs. */
    private static final Map<List<String>, RawCounts> RUNS = new HashMap<>();

    @TempDir
    static Path folder;

    @BeforeAll
    static void compileSample() throws IOException {
        compile("Grid.java", "classes");
        compile("GridTest.java", "test-classes");
        Files.writeString(folder.resolve("changed-files"), "Grid.java\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "changed-files", "lines"})
    void everyMethodCostsTheSameInEveryTest(String methods) throws IOException {
        Map<String, InclusiveCost> fast = costs(methods, "on");
        Map<String, InclusiveCost> plain = costs(methods, "off");

        assertThat(fast).containsOnlyKeys(plain.keySet());
        plain.forEach((method, cost) -> assertThat(fast.get(method)).as(method).isEqualTo(cost));
        assertThat(fast.get("scans get(I)I")).returns(10_000L, InclusiveCost::entries);
        assertThat(fast.get("scans get(I)I")).returns(50_000L, InclusiveCost::instructions);
        assertThat(fast.get("overflows triangle(I)J").instructions()).isGreaterThan(Integer.MAX_VALUE);
        assertThat(fast.get("fails get(I)I").events()).containsEntry(InclusiveCost.THROWN, 1_111L);
    }

    @Test
    void aLoopOfTheTestIsScaffoldingAlthoughItStaysOnTheCountersOfTheMainCode() throws IOException {
        RawCounts counts = run("on", "on");
        int row = counts.points().stream()
                .map(test -> test.method().name())
                .toList()
                .indexOf("loopsAndAllocates");
        CodeCounts code = counts.code().orElseThrow();
        PointCounts.Cost all = counts.points().get(row).first();
        PointCounts.Cost oneTime = code.points().get(row).firstOneTime();
        PointCounts.Cost scaffolding =
                code.production().orElseThrow().points().get(row).first();

        assertThat(all.instructions() - oneTime.instructions() - scaffolding.instructions())
                .as("10,000 calls of a method with two instructions")
                .isEqualTo(20_000);
        assertThat(scaffolding.blocks()).isEqualTo(100);
        assertThat(all.blocks() - oneTime.blocks()).isEqualTo(100);
    }

    private static Map<String, InclusiveCost> costs(String methods, String fastPath) throws IOException {
        return costs(run(methods, fastPath));
    }

    private static RawCounts run(String methods, String fastPath) throws IOException {
        List<String> key = List.of(methods, fastPath);
        if (!RUNS.containsKey(key)) {
            RUNS.put(key, count(methods, fastPath));
        }
        return RUNS.get(key);
    }

    private static RawCounts count(String methods, String fastPath) throws IOException {
        Path out = Files.createTempDirectory(folder, "run").resolve("grid.counts");
        String option =
                methods.equals("changed-files") ? folder.resolve(methods).toString() : methods;
        List<String> command = List.of(
                "-XX:-OmitStackTraceInFastThrow",
                // A collection would move the lock, which then looks new once. Even a large heap is collected when
                // the metaspace grows, at a moment that depends on the JIT.
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+UseEpsilonGC",
                "-Xlog:disable",
                "-Xmx2g",
                "-Dpostage.test.fastPath=" + fastPath,
                "-javaagent:%s=out=%s,%s,methods=%s,test=@grid.GridTest$Case"
                        .formatted(ChildRun.AGENT, out, GrowingCache.option(TestJdk.tested()), option),
                "-cp",
                folder.resolve("test-classes") + File.pathSeparator + folder.resolve("classes"),
                "grid.GridTest");
        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "", ""));
        return CountsReader.read(out);
    }

    /** By test and method. */
    private static Map<String, InclusiveCost> costs(RawCounts counts) {
        CodeCounts code = counts.code().orElseThrow();
        Map<String, InclusiveCost> costs = new TreeMap<>();
        for (int i = 0; i < counts.points().size(); i++) {
            add(counts.points().get(i).method().name(), code.points().get(i).inclusive(), costs);
        }
        add("background", code.production().orElseThrow().background(), costs);
        return costs;
    }

    private static void add(String test, List<InclusiveCost> methods, Map<String, InclusiveCost> costs) {
        methods.forEach(cost ->
                costs.put(test + " " + cost.method().name() + cost.method().descriptor(), cost));
    }

    private static void compile(String name, String into) throws IOException {
        Path source = folder.resolve(name);
        try (InputStream text = FastPathIT.class.getResourceAsStream("grid/" + name)) {
            Files.copy(text, source);
        }
        String[] arguments = {
            "-proc:none",
            "-cp",
            folder.resolve("classes").toString(),
            "-d",
            folder.resolve(into).toString(),
            source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }
}
