package dev.postage.frameworks.reactive

import dev.postage.frameworks.Rows
import dev.postage.frameworks.ServiceRun
import java.nio.file.Path
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

class CoroutinesIT {
    @Test
    fun chargesEachCoroutineToTheRequestThatStartedIt(@TempDir folder: Path) {
        val paths = arrayOf("/launches", "/locks", "/asks", "/switches", "/blocks", "/flows", "/forks")

        Rows()
            .with(11, "GET /launches", "GET /locks", "GET /asks")
            .with(22, "GET /switches", "GET /blocks", "GET /flows")
            .with(33, "GET /forks")
            .assertIn(ServiceRun(CoroutineShop::class.java, *paths).counts(folder))
    }
}
