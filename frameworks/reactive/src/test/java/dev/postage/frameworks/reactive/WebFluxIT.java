package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Rows;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebFluxIT {

    private final Rows rows = new Rows()
            .with(0, "POST /stock/{sku}")
            .with(1, "POST /orders (failed)")
            .with(
                    101,
                    "GET /products/{sku}",
                    "GET /shops/{id}/hours",
                    "GET /error (failed)",
                    "GET /delay",
                    "GET /future")
            .with(111, "POST /orders")
            .with(201, "GET /schedulers", "GET /sink", "GET /shared", "GET /stream", "GET /timers")
            .with(211, "GET /calls");

    @TempDir
    private Path folder;

    @Test
    void countsWholeRequestsOnReactorNetty() throws Exception {
        rows.with(1, "GET (no route) (failed)")
                .with(111, "POST /upload", "POST /http2")
                .with(101, "GET /never (failed)")
                .with(0, "GET /plain/{id}")
                .assertIn(new ServiceRun(FluxShop.class, "netty").counts(folder));
    }

    @Test
    void countsEachRequestOnceOnTomcatWithVirtualSchedulers() throws Exception {
        rows.with(1, "GET /* (failed)")
                .assertIn(new ServiceRun(FluxShop.class, "tomcat")
                        .onJdk(25)
                        .flag("-Dreactor.schedulers.defaultBoundedElasticOnVirtualThreads=true")
                        .flag("-Dreactor.schedulers.defaultBoundedElasticSize=1")
                        .counts(folder));
    }

    @Test
    void countsTheRequestsOfAWebTestClientWithoutAServer() throws Exception {
        rows.with(1, "GET (no route) (failed)").assertIn(new ServiceRun(FluxShop.class, "mock").counts(folder));
    }
}
