package dev.postage.frameworks.routers

import dev.postage.frameworks.Rows
import dev.postage.frameworks.ServiceRun
import java.nio.file.Path
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

class JavalinIT {

    private val rows =
        Rows()
            .with(11, "GET /shop/orders/{id}", "POST /shop/orders", "GET /shop/orders/{id}/refund (failed)")
            .with(101, "GET /shop/orders/{id}/receipt", "GET /shop/orders/{id}/news")
            .with(10_001, "GET /shop/* (failed)")

    @Test
    fun countsWholeRequestsByRoute(@TempDir folder: Path) {
        rows.assertIn(ServiceRun(JavalinShop::class.java).counts(folder))
    }

    @Test
    fun countsThemAlikeOnAShadedJetty(@TempDir folder: Path) {
        val run = ServiceRun(JavalinShop::class.java)
        run.relocating("org.eclipse.jetty", "org.sparkproject.jetty", folder, "javalin", "jetty-", "websocket-")
        rows.assertIn(run.counts(folder))
    }
}
