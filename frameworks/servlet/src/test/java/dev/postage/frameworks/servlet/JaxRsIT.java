package dev.postage.frameworks.servlet;

import static dev.postage.frameworks.Clients.TIMES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JaxRsIT {

    @ParameterizedTest
    @CsvSource({
        "Jersey, Jetty, /shop/api/*",
        "Jersey, Grizzly, (no route)",
        "Jersey, JDK, /shop/api",
        "RESTEasy, Undertow, /shop/api/*"
    })
    void namesRequestsByTheirFullTemplate(String implementation, String server, String unmatched, @TempDir Path folder)
            throws Exception {
        RawCounts counts = new ServiceRun(RestServers.class, implementation, server)
                .withoutJars(implementation.equals("Jersey") ? "resteasy" : "jersey")
                .counts(folder);

        Map<String, Row> rows = ServiceRun.rows(counts);
        // Jersey cannot suspend a request on the JDK's server
        if (!server.equals("JDK")) {
            assertThat(rows.remove("GET /shop/api/orders/{id}/receipt")).isEqualTo(Row.each(TIMES, 1_100));
            assertThat(rows.remove("GET /shop/api/orders/{id}/news")).isEqualTo(Row.each(TIMES, 1_000));
        }
        assertThat(rows)
                .containsOnly(
                        entry("GET /shop/api/orders", Row.each(TIMES, 1_010)),
                        entry("GET /shop/api/orders/{id}", Row.each(TIMES, 1_010)),
                        entry("GET /shop/api/orders/{id}/lines/{line}", Row.each(TIMES, 1_010)),
                        entry("GET /shop/api/orders/{id}/refund (failed)", Row.each(TIMES, 1_010)),
                        entry("GET " + unmatched + " (failed)", Row.each(TIMES, 1_000)));
        assertThat(counts.service().orElseThrow().busyThreads()).isZero();
    }
}
