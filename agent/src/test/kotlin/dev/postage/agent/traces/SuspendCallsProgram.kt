package dev.postage.agent.traces

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield

/** Calls suspend functions that are resumed several times. */
object SuspendCallsProgram {
    interface Quotes {
        suspend fun fetch(): Int
    }

    class Remote : Quotes {
        override suspend fun fetch(): Int {
            yield()
            withContext(Dispatchers.IO) { yield() }
            return secret() + secret()
        }

        private suspend fun secret(): Int {
            yield()
            yield()
            return 1
        }
    }

    open class Cached : Quotes {
        override suspend fun fetch(): Int {
            yield()
            return 1
        }
    }

    open class Refreshed : Cached() {
        override suspend fun fetch(): Int {
            yield()
            return super.fetch() + 1
        }
    }

    class Unrelated {
        suspend fun fetch(): Int {
            yield()
            return Cached().fetch() + 1
        }
    }

    @JvmStatic
    fun main(arguments: Array<String>) {
        runBlocking {
            Remote().fetch()
            Remote().fetch()
            Refreshed().fetch()
            Unrelated().fetch()
        }
    }
}
