package dev.postage.frameworks.routers

import dev.postage.frameworks.Clients
import dev.postage.frameworks.Driver
import dev.postage.frameworks.Work
import io.javalin.apibuilder.ApiBuilder.after
import io.javalin.apibuilder.ApiBuilder.before
import io.javalin.apibuilder.ApiBuilder.get
import io.javalin.apibuilder.ApiBuilder.path
import io.javalin.apibuilder.ApiBuilder.post
import java.util.concurrent.CompletableFuture

/** The handler before an endpoint does 1 unit of work, the endpoint 10, a task or a later stage 100, and the handler after it 10,000. */
object JavalinShop {

    private val driver = Driver()

    @JvmStatic
    fun main(arguments: Array<String>) {
        Clients.send(
            startJavalin("/shop") { routes() },
            "200 GET /shop/orders/#",
            "200 POST /shop/orders {}",
            "200 GET /shop/orders/#/receipt",
            "200 GET /shop/orders/#/news",
            "500 GET /shop/orders/#/refund",
            "404 GET /shop/missing/#",
        )
    }

    private fun routes() {
        before { Work.times(1) }
        after("/missing/*") { Work.times(10_000) }
        path("orders") {
            get("{id}") { it.result(answer(10)) }
            post { it.result(it.body() + answer(10)) }
            get("{id}/receipt") { context -> context.async { context.result(answer(100)) } }
            get("{id}/news") { context -> context.future { news().thenAccept { context.result(answer(it)) } } }
            get("{id}/refund") { error(answer(10)) }
        }
    }

    private fun news() = CompletableFuture<Int>().also { units -> driver.later { units.complete(100) } }

    private fun answer(units: Int): String {
        Work.times(units)
        return "tea"
    }
}
