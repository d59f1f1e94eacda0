package dev.postage.report.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MetricWordsTest {
    private static final long MESSAGES = 1_000;

    @Test
    void joinsRelatedMetricsAndPutsTheLowLevelOnesLast() {
        assertThat(words(Map.of(
                        "locks", 14_000L,
                        "retained.bytes", 56_000L,
                        "sql.statements", 3_000L,
                        "socket.bytes.written", 98_000L,
                        "socket.writes", 2_000L,
                        "file.syncs", 0L)))
                .isEqualTo("2 socket writes (98 bytes), 3 SQL statements, 56 bytes retained, 14 locks taken");
    }

    @Test
    void everyMetricHasASingular() {
        Map<String, Long> ones = Stream.of(MetricType.values())
                .filter(type -> type.isBuiltIn() && !type.isTime() && !type.isMeasured())
                .collect(Collectors.toMap(MetricType::key, type -> MESSAGES));
        ones.put("waits.micros", 1_000 * MESSAGES);

        assertThat(words(ones))
                .isEqualTo("1 byte allocated off the heap, 1 byte alive at once, 1 byte after compilation,"
                        + " 1 method too long to compile, 1 socket write (1 byte),"
                        + " 1 byte received, 1 connection opened,"
                        + " 1 round trip, 1 file write (1 byte),"
                        + " 1 file read (1 byte), 1 file sync, 1 other file operation, 1 SQL statement,"
                        + " 1 SQL row, 1 SQL commit,"
                        + " 1 HTTP call, 1 wait (1 ms), 1 task handoff, 1 thread started, 1 instruction on other threads, 1 byte on other threads,"
                        + " 1 SQL statement on other threads, 1 SQL commit on other threads, 1 HTTP call on other threads,"
                        + " 1 file sync on other threads, 1 exception (1 stack frame), 1 class defined,"
                        + " 1 byte retained (1 object), 1 byte of direct memory retained, 1 write that TCP may delay,"
                        + " 1 lock taken, 1 shared lock, 1 instruction under shared locks, 1 shared read lock,"
                        + " 1 native call, 1 byte copied, 1 byte processed in bulk");
    }

    @Test
    void aDetailStandsAloneIfItsMetricIsZeroOrMissing() {
        assertThat(words(Map.of("waits.micros", 2_500_000L, "socket.bytes.written", 9_000L, "socket.writes", 0L)))
                .isEqualTo("9 bytes sent, 2.5 ms of waiting");
    }

    @Test
    void fractionsHaveNoMoreDigitsThanTheyNeed() {
        assertThat(words(Map.of(
                        "socket.writes", 10L, "socket.bytes.read", 1_234_567L, "sql.commits", 1_001L, "locks", 333L)))
                .isEqualTo("0.01 socket writes, 1,235 bytes received, 1.0 SQL commits, 0.33 locks taken");
    }

    @Test
    void aFigureThatVariesIsARangeUnlessItsEndsRoundToTheSame() {
        assertThat(range(1_200, 1_400)).isEqualTo("1.2 to 1.4 locks taken");
        assertThat(range(-300, 1_000)).isEqualTo("0 to 1 locks taken");
        assertThat(range(14_000, 14_002)).isEqualTo("14.0 locks taken");
        assertThat(range(-300, 0)).isEmpty();
    }

    @Test
    void aChangeShowsEnoughDigitsToBeSeen() {
        assertThat(change("socket.writes", 1_000, 430_000)).isEqualTo("socket writes 1 -> 430");
        assertThat(change("instructions", 500_100, 500_200)).isEqualTo("instructions 500.1 -> 500.2");
        assertThat(change("waits.micros", 0, 5_000_000)).isEqualTo("ms of waiting 0 -> 5");
    }

    private static String words(Map<String, Long> totals) {
        Function<MetricId, Amount> cost = metric -> new Amount(totals.get(metric.label()), MESSAGES);
        return MetricWords.list(MetricId.extras(MetricId.standardAnd(totals.keySet())), cost, cost);
    }

    private static String range(long lowest, long highest) {
        return MetricWords.list(
                List.of(MetricId.parse("locks").orElseThrow()),
                metric -> new Amount(lowest, MESSAGES),
                metric -> new Amount(highest, MESSAGES));
    }

    private static String change(String label, long before, long now) {
        return MetricWords.change(
                MetricId.parse(label).orElseThrow(), new Amount(before, MESSAGES), new Amount(now, MESSAGES));
    }
}
