package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExtraCountsTest {
    private static final List<MetricCount> SECOND = List.of(new MetricCount(1, 5_000_000_000L));
    private static final List<MetricCount> BOTH = List.of(new MetricCount(0, 1), new MetricCount(1, 2));

    @TempDir
    private Path folder;

    @Test
    void readsWhatWasWritten() throws IOException {
        Path file = folder.resolve("counts");
        CountsWriter.write(sample(BOTH), file);

        RawCounts read = CountsReader.read(file);

        assertThat(read).isEqualTo(sample(BOTH));
        assertThat(read.paths().get(0).at(1, Mark.Kind.LAST_END).extra()).isEqualTo(BOTH);
        assertThat(read.paths().get(0).at(1, Mark.Kind.FIRST_BEGIN).extra()).isEmpty();
    }

    @Test
    void writesAFileWithoutExtraMetricsAsTheFirstReleaseDid() throws IOException {
        Path file = folder.resolve("counts");
        CountsWriter.write(SampleCounts.tests(), file);

        assertThat(file)
                .hasSameBinaryContentAs(Path.of("src/test/resources/dev/postage/agent/counts/version-1-points.counts"));
    }

    @Test
    void refusesToWriteZerosAndUnknownMetrics() {
        for (MetricCount count : List.of(new MetricCount(0, 0), new MetricCount(2, 1))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> CountsWriter.write(sample(List.of(count)), folder.resolve("counts")))
                    .withMessageContaining("the metric must be below 2 and the value at least 1");
        }
    }

    @Test
    void refusesDamagedBlocks() throws IOException {
        assertRefused(
                withSnapshot().block(13, 1, 2, 1, 1, 7),
                "a step of 2 from row -1 does not lead to a higher index below 1");
        assertRefused(withSnapshot().block(13, 1, 1, 1, 2, 7), "a step of 2 from metric -1 does not");
        assertRefused(withSnapshot().block(13, 1, 1, 1, 1, 0), "an extra count is 0");
        assertRefused(withSnapshot().block(13, 0).block(13, 0), "extra counts that belong to no block");
        assertRefused(FileOctets.withNames().block(13, 0), "missing metrics block");
    }

    /** One metric, and a snapshot with one thread that has run one method. */
    private static FileOctets withSnapshot() {
        return FileOctets.withNames().block(12, 1, 1, 'c', 0).block(6, 4, 0, 1, 0, 1, 0, 0, 0, 1, 1, 1, 0, 0, 0);
    }

    private void assertRefused(FileOctets octets, String message) throws IOException {
        Path file = Files.write(folder.resolve("damaged"), octets.ended());
        assertThatExceptionOfType(CountsFormatException.class)
                .isThrownBy(() -> CountsReader.read(file))
                .withMessageContaining(message);
    }

    private static RawCounts sample(List<MetricCount> extra) {
        RawCounts plain = SampleCounts.version1();
        List<MethodCounts> methods = List.of(new MethodCounts(0, 1, 0, 0), new MethodCounts(2, 3, 0, 0, extra));
        ThreadCounts thread = new ThreadCounts("main", 4, 0, 0, 0, methods, List.of());
        PointCounts.Cost none = new PointCounts.Cost(0, 0, 0);
        PointCounts.Cost first = new PointCounts.Cost(1, 2, 3, SECOND, List.of(new ItemCount(1, "select ?", 7)));
        PointCounts.Cost highest = new PointCounts.Cost(4, 5, 6, extra);
        MethodName test = plain.methods().get(1);
        return new RawCounts(
                plain.fingerprint(),
                plain.deliveries(),
                plain.coverage(),
                plain.methods(),
                plain.types(),
                List.of(
                        new Snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), List.of()),
                        new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of(thread, thread), new Handovers(1, 2))),
                List.of(new PathCounts(
                        "main", new int[] {-1, 0}, new int[] {0, 2}, new long[18], Map.of(4, extra, 5, SECOND))),
                List.of("main"),
                List.of(
                        new PointCounts("app.One", test, 1, 0, none, none, none, none),
                        new PointCounts("app.Two", test, 2, 0, first, none, none, highest, "source name")),
                List.of(new CountedMetric("calls(a.B#m)", ""), new CountedMetric("calls(c.D#n)", "No such class.")),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }
}
