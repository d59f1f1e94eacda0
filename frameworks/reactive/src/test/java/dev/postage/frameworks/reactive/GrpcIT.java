package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Row;
import dev.postage.frameworks.Rows;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpcIT {

    @Test
    void countsEachCallOnEveryTransportAndExecutor(@TempDir Path folder) throws Exception {
        Rows rows = new Rows().with("gRPC (no route) (failed)", Row.each(4L * Clients.TIMES, 0));
        for (String service : List.of("netty.Pooled", "netty.Direct", "local.Pooled", "local.Direct")) {
            String name = "gRPC " + service;
            rows.with(111, name + "/Place", name + "/Stock")
                    .with(11, name + "/Refuse (failed)", name + "/Throw (failed)", name + "/Never (failed)")
                    .with(121, name + "/Relay")
                    .with(331, name + "/Chat");
        }
        rows.assertIn(new ServiceRun(GrpcShop.class).counts(folder));
    }
}
