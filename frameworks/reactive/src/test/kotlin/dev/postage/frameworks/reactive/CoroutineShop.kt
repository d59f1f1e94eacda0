package dev.postage.frameworks.reactive

import dev.postage.frameworks.Clients
import dev.postage.frameworks.Work
import java.util.concurrent.Semaphore
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.RestController
import org.springframework.web.reactive.config.EnableWebFlux
import org.springframework.web.server.adapter.WebHttpHandlerBuilder

/** A controller in which each step does one unit of work before it suspends, and ten afterwards. */
@EnableWebFlux
@RestController
class CoroutineShop {
    private val scope = CoroutineScope(Dispatchers.Default)
    private val questions = Channel<CompletableDeferred<Unit>>(Channel.UNLIMITED)
    private val mutex = Mutex()
    private val launchesEnded = Semaphore(0)

    init {
        scope.launch {
            for (question in questions) {
                // no row may include this
                Work.times(1_000)
                question.complete(Unit)
            }
        }
    }

    @GetMapping("/switches")
    suspend fun switches() = withContext(Dispatchers.IO) { step() } + step()

    @GetMapping("/forks")
    suspend fun forks() = coroutineScope { List(3) { async(Dispatchers.Default) { step() } }.awaitAll().first() }

    @GetMapping("/launches")
    fun launches() {
        scope.launch { step() }.invokeOnCompletion { launchesEnded.release() }
    }

    @GetMapping("/blocks")
    fun blocks() = runBlocking { switches() }

    @GetMapping("/locks")
    suspend fun locks() = mutex.withLock { step() }

    @GetMapping("/flows")
    fun flows() = flow { repeat(2) { emit(step()) } }.flowOn(Dispatchers.IO)

    @GetMapping("/asks")
    suspend fun asks(): String {
        CompletableDeferred<Unit>().also { questions.send(it) }.await()
        return step()
    }

    private suspend fun step(): String {
        Work.times(1)
        delay(5)
        Work.times(10)
        return "tea"
    }

    companion object {
        @JvmStatic
        fun main(paths: Array<String>) {
            val context = AnnotationConfigApplicationContext(CoroutineShop::class.java)
            val port = FluxShop.netty(WebHttpHandlerBuilder.applicationContext(context).build())
            Clients.send(port, *paths.map { "200 GET $it" }.toTypedArray())
            context.getBean(CoroutineShop::class.java).launchesEnded.acquire(Clients.TIMES)
        }
    }
}
