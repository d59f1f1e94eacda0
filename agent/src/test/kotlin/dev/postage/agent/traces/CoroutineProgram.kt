package dev.postage.agent.traces

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.asCoroutineDispatcher
import kotlinx.coroutines.async
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import java.util.concurrent.Executors

/**
 * Handles three messages in a suspend function. Each way of suspending is followed by a method that allocates one array, so the
 * objects of that method say how often it was counted.
 */
object CoroutineProgram {
    private val pool = Executors.newSingleThreadExecutor().asCoroutineDispatcher()

    @Volatile
    private var kept: Any? = null

    @JvmStatic
    fun main(arguments: Array<String>) {
        runBlocking {
            val bystander = launch {
                while (true) {
                    inBystander()
                    yield()
                }
            }
            repeat(3) {
                handle()
                inCaller()
                // on Unconfined, the thread that completes the function goes on to run its caller
                withContext(Dispatchers.Unconfined) {
                    tailCall()
                    inCaller()
                }
                runCatching { fails() }
                inCaller()
            }
            bystander.cancel()
        }
        pool.close()
    }

    private suspend fun handle() {
        nested()
        afterNested()
        delay(1)
        afterDelay()
        val lambda = suspend {
            yield()
            inLambda()
        }
        lambda()
        coroutineScope {
            launch { inChild() }
            async {
                yield()
                inChild()
            }.await()
        }
        val elsewhere = CoroutineScope(Job()).launch(Dispatchers.IO) { onIo() }
        elsewhere.join()
        withContext(pool) { onPool() }
    }

    private suspend fun nested() {
        yield()
        inNested()
    }

    /** Has no continuation class of its own. */
    private suspend fun tailCall() = large()

    private suspend fun large() {
        delay(1)
        inTailCall()
    }

    private suspend fun fails() {
        yield()
        beforeFailure()
        error("refused")
    }

    private fun inNested() { kept = ByteArray(8) }

    private fun afterNested() { kept = ByteArray(8) }

    private fun afterDelay() { kept = ByteArray(8) }

    private fun inLambda() { kept = ByteArray(8) }

    private fun inChild() { kept = ByteArray(8) }

    private fun onIo() { kept = ByteArray(8) }

    private fun onPool() { kept = ByteArray(8) }

    private fun inTailCall() { kept = ByteArray(1_000_000) }

    private fun beforeFailure() { kept = ByteArray(8) }

    private fun inBystander() { kept = ByteArray(8) }

    private fun inCaller() { kept = ByteArray(10_000_000) }
}
