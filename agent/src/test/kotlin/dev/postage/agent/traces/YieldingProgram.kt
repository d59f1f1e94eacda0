package dev.postage.agent.traces

import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield

/** Handles 100 messages, each of which suspends twice. The JVM itself allocates nothing for them. */
object YieldingProgram {
    suspend fun handle() {
        yield()
        yield()
    }

    @JvmStatic
    fun main(arguments: Array<String>) {
        runBlocking { repeat(100) { handle() } }
    }
}
