package dev.postage.frameworks.routers;

import dev.postage.frameworks.Rows;
import dev.postage.frameworks.ServiceRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NettyIT {

    private static final Rows ROWS = new Rows()
            .with(11, "GET /*", "GET /* (failed)", "OPTIONS /*", "OTHER /*", "TRACE /*")
            .with(11, "PUT /* (failed)", "PATCH /* (failed)")
            .with(111, "POST /*", "DELETE /*");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"aggregated", "streamed"})
    void countsWholeRequestsByMethodAndOutcome(String pipeline) throws Exception {
        ROWS.assertIn(new ServiceRun(NettyShop.class, pipeline).counts(folder));
    }

    @Test
    void countsAShadedCopyAlike() throws Exception {
        ROWS.assertIn(new ServiceRun(NettyShop.class, "streamed")
                .relocating("io.netty", "shop.shaded.io.netty", folder, "netty-")
                .counts(folder));
    }
}
