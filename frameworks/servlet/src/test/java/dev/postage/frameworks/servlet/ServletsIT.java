package dev.postage.frameworks.servlet;

import static dev.postage.frameworks.Clients.TIMES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServletsIT {

    @ParameterizedTest
    @ValueSource(strings = {"Tomcat", "Jetty", "Undertow"})
    void countsWholeRequestsByTheirFirstMapping(String container, @TempDir Path folder) throws Exception {
        RawCounts counts = new ServiceRun(ServletShop.class, container).counts(folder);

        assertThat(ServiceRun.rows(counts))
                .containsOnly(
                        entry("POST /shop/orders", Row.each(TIMES, 11)),
                        entry("GET /shop/products/*", Row.each(TIMES, 11)),
                        entry("GET /shop/products/* (failed)", Row.each(TIMES, 1)),
                        entry("GET /shop/*.pdf", Row.each(TIMES, 11)),
                        entry("GET /shop/forward", Row.each(TIMES, 21)),
                        entry("GET /shop/async", Row.each(TIMES, 111)),
                        entry("GET /shop/dispatch", Row.each(TIMES, 21)),
                        entry("GET /shop/timeout (failed)", Row.each(TIMES, 1_011)),
                        entry("GET /shop/broken (failed)", Row.each(TIMES, 1_011)),
                        entry("GET /shop/* (failed)", Row.each(TIMES, 11)),
                        entry("GET (no route) (failed)", Row.each(TIMES, 0)));
        assertThat(counts.service().orElseThrow().busyThreads()).isZero();
    }
}
