package dev.postage.frameworks.routers

import dev.postage.frameworks.Rows
import dev.postage.frameworks.ServiceRun
import java.nio.file.Path
import org.junit.jupiter.api.io.TempDir
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource

class KtorIT {

    @ParameterizedTest
    @ValueSource(strings = ["Netty", "CIO"])
    fun countsWholeRequestsByRoute(engine: String, @TempDir folder: Path) {
        Rows()
            .with(11, "GET /orders/{id}", "GET /files/{...}", "GET /orders/{id}/refund (failed)")
            .with(101, "POST /orders", "GET /orders/{id}/receipt", "GET /orders/{id}/news")
            .with(1, "GET /* (failed)")
            .assertIn(ServiceRun(KtorShop::class.java, engine).counts(folder))
    }
}
