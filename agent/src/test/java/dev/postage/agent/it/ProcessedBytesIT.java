package dev.postage.agent.it;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes that intrinsics process in a test JVM, before and after the JIT compiler has replaced them. */
@Tag("each-jdk")
@Tag("ci")
class ProcessedBytesIT {
    private static final String PROGRAM = "dev.postage.agent.natives.BulkWork";
    private static final TestJdk JDK = TestJdk.tested();

    private static final String WAIT_FOR_COMPILER = "-XX:CompileCommand=BackgroundCompilation," + PROGRAM + "::*,false";

    /** Enough for the optimising compiler. */
    private static final String RUNS = "20000";

    private static final Map<String, Long> EXPECTED = Map.ofEntries(
            entry("findsAtOnce", 1L + 2),
            entry("searches", 900L + 102 + 1000),
            entry("searchesWideText", 2L * (302 + 303 + 102)),
            entry("equatesText", 1000L + 501),
            entry("ordersText", 501L + 602 + 301 + 301),
            entry("equatesArrays", 1000L + 501 + 1002 + 80),
            entry("findsMismatch", 401L + 501),
            entry("hashesArray", JDK.feature() >= 21 ? 2000L : 0),
            entry("sorts", JDK.feature() >= 22 ? 200L : 0),
            entry("sumsUp", 3L * (900 + 100)),
            entry("digests", 3L * 1024),
            entry("encrypts", 160L),
            entry("encryptsOneBlock", 16L),
            entry("encodesCharacters", 2L * (3 * 1000 + 999)),
            entry("copiesWideText", 3L * 2000),
            entry("converts", 1000L + 1000 + 2000),
            entry("encodesBase64", 300L + 400),
            entry("multiplies", 400L + 4 * 400),
            entry("deflates", 1000L));

    @Test
    void everyRunCountsTheBytesThatItHadToLookAt(@TempDir Path folder) throws IOException {
        List<String> options = List.of("test=@" + PROGRAM + "$Row");
        RawCounts counts =
                new ChildRun(JDK, List.of(WAIT_FOR_COMPILER), options, PROGRAM, List.of(RUNS)).counts(folder);

        assertThat(byRow(counts, PointCounts::lowest)).containsAllEntriesOf(EXPECTED);
        assertThat(byRow(counts, PointCounts::highest)).containsAllEntriesOf(EXPECTED);
    }

    private static Map<String, Long> byRow(RawCounts counts, Function<PointCounts, PointCounts.Cost> run) {
        Map<String, Long> bytes = new TreeMap<>();
        for (PointCounts test : counts.points()) {
            bytes.put(
                    test.method().name(),
                    new MetricTotals(counts)
                            .value("bytes.processed", run.apply(test).extra()));
        }
        return bytes;
    }
}
