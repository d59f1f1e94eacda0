package dev.postage.frameworks.routers

import dev.postage.frameworks.Clients
import dev.postage.frameworks.Driver
import dev.postage.frameworks.Work
import io.ktor.server.application.*
import io.ktor.server.cio.CIO
import io.ktor.server.netty.Netty
import io.ktor.server.request.receiveText
import io.ktor.server.response.respondText
import io.ktor.server.routing.*
import kotlin.coroutines.resume
import kotlin.coroutines.suspendCoroutine
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.withContext

/** Runs on the engine that the argument names. An interceptor does 1 unit of work, a handler 10, and 100 once it has suspended. */
object KtorShop {

    private val driver = Driver()

    @JvmStatic
    fun main(arguments: Array<String>) {
        Clients.send(
            startKtor(if (arguments[0] == "CIO") CIO else Netty) { shop() },
            "200 GET /orders/#",
            "200 POST /orders " + "x".repeat(100_000),
            "200 GET /orders/#/receipt",
            "200 GET /orders/#/news",
            "500 GET /orders/#/refund",
            "200 GET /files/#/#",
            "404 GET /missing/#",
        )
    }

    private fun Application.shop() {
        intercept(ApplicationCallPipeline.Plugins) { Work.times(1) }
        routing {
            route("/orders") { orders() }
            get("/files/{path...}") { call.respondText(answer(10)) }
        }
    }

    private fun Route.orders() {
        get("{id}") { call.respondText(answer(10)) }
        header("Content-Type", "application/json") {
            post {
                call.receiveText()
                call.respondText(answer(100))
            }
        }
        get("{id}/receipt") {
            delay(1)
            call.respondText(withContext(Dispatchers.IO) { answer(100) })
        }
        get("{id}/news") { call.respondText(answer(suspendCoroutine { driver.later { it.resume(100) } })) }
        get("{id}/refund") { error(answer(10)) }
    }

    private fun answer(units: Int): String {
        Work.times(units)
        return "tea"
    }
}
