package dev.postage.frameworks.routers;

import dev.postage.frameworks.Rows;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MicronautIT {

    @Test
    void countsWholeRequestsByRoute(@TempDir Path folder) throws Exception {
        new Rows()
                .with(11, "GET /shop/orders/{id}", "POST /shop/orders")
                .with(101, "GET /shop/orders/{id}/receipt", "GET /shop/orders/{id}/news")
                .with(10_011, "GET /shop/orders/{id}/refund (failed)")
                .with(1, "GET /* (failed)")
                .assertIn(new ServiceRun(MicronautShop.class).counts(folder));
    }
}
