package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Rows;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VertxIT {

    @Test
    void namesRequestsByRouteAndFollowsTheirWork(@TempDir Path folder) throws Exception {
        new Rows()
                .with(1, "GET (no route) (failed)", "GET /error (failed)", "GET /never (failed)")
                .with(101, "GET /products/:sku", "GET /shops/:id/hours", "GET /files/*", "GET /v[0-9]+")
                .with(101, "POST /orders", "POST /upload", "POST /http2", "GET /timer", "GET /future", "GET /shared")
                .with(111, "GET /blocking")
                .assertIn(new ServiceRun(VertxShop.class).counts(folder));
    }
}
