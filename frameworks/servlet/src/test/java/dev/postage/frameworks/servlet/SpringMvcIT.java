package dev.postage.frameworks.servlet;

import static dev.postage.frameworks.Clients.TIMES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpringMvcIT {

    @TempDir
    Path folder;

    @Test
    void countsWholeRequestsByRoute() throws Exception {
        assertRows(new ServiceRun(SpringShop.class, "").rows(folder), "");
    }

    @Test
    void includesTheContextAndServletPathsOnVirtualThreads() throws Exception {
        ServiceRun run = new ServiceRun(
                SpringShop.class,
                "/shop/api",
                "--server.servlet.context-path=/shop",
                "--spring.mvc.servlet.path=/api",
                "--spring.threads.virtual.enabled=true");

        assertRows(run.onJdk(25).rows(folder), "/shop/api");
    }

    @Test
    void nestsTheRequestsOfMockMvcInTheirTest() throws Exception {
        RawCounts counts = new ServiceRun(MockShop.class)
                .option("test=" + MockShop.class.getName() + "#browses")
                .counts(folder);

        assertThat(ServiceRun.rows(counts))
                .containsOnly(
                        entry("GET /products/{sku}", Row.each(3, 1_011)),
                        entry("GET /future", Row.each(3, 1_101)),
                        entry("GET (no route) (failed)", Row.each(3, 1)),
                        entry("browses", Row.each(3, 2_014)));
        assertThat(counts.service().orElseThrow().rows())
                .allMatch(row -> row.nested() == (row.kind() == ServiceCounts.Kind.ENDPOINT));
    }

    private static void assertRows(Map<String, Row> rows, String base) {
        assertThat(rows)
                .containsOnly(
                        entry("POST " + base + "/orders", Row.each(TIMES, 11_111)),
                        entry("POST " + base + "/orders (failed)", Row.each(TIMES, 1)),
                        entry("GET " + base + "/products/{sku}", Row.each(TIMES, 1_011)),
                        entry("GET " + base + "/* (failed)", Row.each(TIMES, 1)),
                        entry("GET " + base + "/callable", Row.each(TIMES, 1_101)),
                        entry("GET " + base + "/deferred", Row.each(TIMES, 1_101)),
                        entry("GET " + base + "/future", Row.each(TIMES, 1_101)),
                        entry("GET " + base + "/forward", Row.each(TIMES, 1_021)),
                        entry("GET " + base + "/broken/{id} (failed)", Row.each(TIMES, 11)),
                        entry("GET " + base + "/carts/{id}/total", Row.each(TIMES, 11)),
                        entry("GET " + base + "/actuator/health", Row.each(TIMES, 1)),
                        entry("GET (no route)", Row.each(TIMES, 1)),
                        entry("GET (no route) (failed)", Row.each(TIMES, 1)),
                        entry("DELETE (no route) (failed)", Row.each(TIMES, 1)));
    }
}
