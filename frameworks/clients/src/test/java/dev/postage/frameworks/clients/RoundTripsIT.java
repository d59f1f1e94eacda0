package dev.postage.frameworks.clients;

import static dev.postage.frameworks.Clients.TIMES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.frameworks.ServiceRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The round trips of clients on Netty belong to the requests that wait for them. */
class RoundTripsIT {
    private static Databases databases;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        databases = new Databases(data);
    }

    @AfterAll
    static void stop() throws IOException {
        if (databases != null) {
            databases.close();
        }
    }

    @Test
    void countsThemOnEpoll() throws IOException, InterruptedException {
        assertEachRowHasItsOwn(shop(true).counts(folder));
    }

    @Test
    void countsThemOnNioAndByCallPath() throws IOException, InterruptedException {
        assertEachRowHasItsOwn(shop(false).option("tree=on").counts(folder));
    }

    private static void assertEachRowHasItsOwn(RawCounts counts) {
        Map<String, Long> rows = byRow(counts);
        assertThat(rows)
                .containsEntry("GET /sync", 5L * TIMES)
                .containsEntry("GET /async", 2L * TIMES)
                .containsEntry("GET /reactive", 3L * TIMES)
                .containsEntry("GET /later", (long) TIMES)
                .containsEntry("GET /r2dbc", 4L * TIMES)
                .containsEntry("GET /pipelined", (long) TIMES)
                .containsEntry("GET /idle", 0L);
        // HTTP/2's own frames may arrive between the writes of a call
        assertThat(rows.get("GET /grpc")).isBetween((long) TIMES, 2L * TIMES);
        assertThat(onEventLoops(counts)).isZero();
    }

    private static ServiceRun shop(boolean epoll) {
        return new ServiceRun(
                        AsynchronousShop.class,
                        Integer.toString(databases.redisPort),
                        Integer.toString(databases.postgresPort),
                        Boolean.toString(epoll))
                .flag("-Dio.netty.transport.noNative=" + !epoll)
                .flag("-Dio.grpc.netty.shaded.io.netty.transport.noNative=" + !epoll);
    }

    private static Map<String, Long> byRow(RawCounts counts) {
        return counts.points().stream()
                .collect(Collectors.toMap(
                        PointCounts::sourceName, row -> roundTrips(row.first()) + roundTrips(row.later())));
    }

    /** Those of Lettuce and R2DBC. */
    private static long onEventLoops(RawCounts counts) {
        return counts.service().orElseThrow().background().stream()
                .filter(threads ->
                        threads.name().startsWith("lettuce") || threads.name().startsWith("reactor"))
                .mapToLong(threads -> roundTrips(threads.cost()))
                .sum();
    }

    private static long roundTrips(PointCounts.Cost cost) {
        return cost.extra().stream()
                .filter(count -> count.metric() == BuiltInMetric.SOCKET_ROUND_TRIPS.number())
                .mapToLong(MetricCount::value)
                .sum();
    }
}
