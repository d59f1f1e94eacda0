package dev.postage.frameworks.routers

import dev.postage.frameworks.Clients
import io.javalin.Javalin
import io.javalin.apibuilder.EndpointGroup
import io.ktor.server.application.Application
import io.ktor.server.engine.ApplicationEngineFactory
import io.ktor.server.engine.embeddedServer
import kotlinx.coroutines.runBlocking

// Each version has its own way to start a server. These functions return the port.

fun startKtor(engine: ApplicationEngineFactory<*, *>, module: Application.() -> Unit): Int {
    val server = embeddedServer(engine, port = 0, host = Clients.HOST) { module() }.start()
    return runBlocking { server.resolvedConnectors().single().port }
}

fun startJavalin(contextPath: String, routes: EndpointGroup): Int =
    Javalin.create { it.routing.contextPath = contextPath }.routes(routes).start(Clients.HOST, 0).port()
