package dev.postage.frameworks.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.ServiceRun;
import io.quarkus.bootstrap.runner.QuarkusEntryPoint;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarkusIT {

    @Test
    void countsRequestsOnEventLoopsWorkersAndVirtualThreads(@TempDir Path folder) throws Exception {
        ServiceRun packaged = new ServiceRun(QuarkusEntryPoint.class)
                .withoutJars("quarkus-")
                .withJars(Path.of("target/quarkus-app/lib/boot"))
                .onJdk(25);

        assertThat(packaged.rows(folder))
                .containsOnly(
                        row("GET /api/shop/products/{sku}", 101),
                        row("POST /api/shop", 111),
                        row(QuarkusShop.Jobs.class.getName() + ".clean", 1_010),
                        row("POST /api/shop (failed)", 1),
                        row("GET (no route) (failed)", 0),
                        row("GET /api/shop/error (failed)", 101),
                        row("GET /api/shop/virtual", 101),
                        row("GET /api/shop/delay", 101),
                        row("GET /api/shop/emitter", 101),
                        row("GET /api/shop/ticks", 301),
                        row("GET /api/shop/branches/{id}/hours", 101));
    }

    private static Map.Entry<String, Row> row(String name, long units) {
        return Map.entry(name, Row.each(Clients.TIMES, units));
    }
}
