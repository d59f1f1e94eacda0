package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A folder with the counts files of two JVMs, and ways to write others and to run {@code postage read} on them. */
abstract class ReadCommandFixture {
    /** What an earlier release wrote. */
    static final Path STORED = Path.of("src/test/resources/suite");

    static final Cost NONE = new Cost(0, 0, 0);

    @TempDir
    Path folder;

    @BeforeEach
    void writeCounts() throws IOException {
        write("one.counts", "17.0.15+6", List.of(), once("adds", "()V", 1_000), once("adds", "(I)V", 10), again(500));
        write("two.counts", "17.0.15+6", List.of(), again(520), once("removes", "()V", 70));
    }

    void write(String name, String jdk, List<Coverage.Uncounted> failed, PointCounts... tests) throws IOException {
        write(name, jdk, failed, List.of(), List.of(tests));
    }

    void write(
            String name,
            String jdk,
            List<Coverage.Uncounted> failed,
            List<CountedMetric> metrics,
            List<PointCounts> tests)
            throws IOException {
        RawCounts counts = new RawCounts(
                new TreeMap<>(Map.of("java.runtime.version", jdk, "unit.counted", "outside-intrinsics")),
                0,
                new Coverage(1, 1, 0, 0, List.of(), failed),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                tests,
                metrics,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty());
        Files.createDirectories(folder.resolve("target/postage"));
        CountsWriter.write(counts, folder.resolve("target/postage").resolve(name));
    }

    static PointCounts once(String method, String descriptor, long instructions) {
        MethodName name = new MethodName("shop.CartTest", method, descriptor);
        return new PointCounts("shop.CartTest", name, 1, 0, new Cost(instructions, 10, 240), NONE, NONE, NONE);
    }

    /** A test that ran three times, at last for half as much again. */
    static PointCounts again(long instructions) {
        return new PointCounts(
                "shop.CartTest",
                new MethodName("shop.AbstractTest", "repeats", "()V"),
                3,
                1,
                new Cost(90_000, 700, 20_000),
                new Cost(instructions * 5 / 2, 4, 96),
                new Cost(instructions, 2, 48),
                new Cost(instructions * 3 / 2, 2, 48));
    }

    TestConsole read(int exitCode, String... options) {
        return run(
                exitCode, Stream.concat(Stream.of("read"), Stream.of(options)).toArray(String[]::new));
    }

    /** Saves the baseline {@code main}. */
    void saveMain(String... options) {
        read(
                0,
                Stream.concat(Stream.of("--save-baseline", "main"), Stream.of(options))
                        .toArray(String[]::new));
    }

    String text(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    TestConsole run(int exitCode, String... words) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(words)).as(console::err).isEqualTo(exitCode);
        return console;
    }
}
