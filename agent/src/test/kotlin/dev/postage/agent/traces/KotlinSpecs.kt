package dev.postage.agent.traces

import io.kotest.core.spec.style.AnnotationSpec
import io.kotest.core.spec.style.BehaviorSpec
import io.kotest.core.spec.style.FunSpec
import io.kotest.core.spec.style.StringSpec
import java.util.concurrent.locks.LockSupport
import kotlin.concurrent.thread
import kotlin.coroutines.Continuation
import kotlin.coroutines.intrinsics.COROUTINE_SUSPENDED
import kotlin.coroutines.intrinsics.suspendCoroutineUninterceptedOrReturn
import kotlin.coroutines.resume

object Work {
    @Volatile private var waiting: Continuation<Unit>? = null
    private var kept: Any? = null

    init {
        thread(isDaemon = true) {
            while (true) {
                LockSupport.parkNanos(1_000_000)
                waiting?.also { waiting = null }?.resume(Unit)
            }
        }
    }

    fun arrays(number: Int) = repeat(number) { kept = ByteArray(64) }

    suspend fun changeThread(): Unit = suspendCoroutineUninterceptedOrReturn { waiting = it; COROUTINE_SUSPENDED }
}

class FlatSpec : StringSpec({
    for (n in 0..2) "makes $n <\"größe\"> #1" { Work.arrays(n) }
})

class NestedSpec : FunSpec({
    context("a till") {
        for (n in 0..2) test("moves $n") { Work.changeThread(); Work.arrays(n) }
        test("fails") { error("on purpose") }
        test("fails later") { Work.changeThread(); error("on purpose") }
        test("repeats").config(invocations = 3) { Work.arrays(1) }
    }
})

class StorySpec : BehaviorSpec({
    given("a till") { `when`("it is empty") { then("it sums") { Work.arrays(1) } } }
})

class AnnotatedSpec : AnnotationSpec() {
    @Test fun adds() = Work.arrays(1)
}

@JvmInline value class Cents(val amount: Int)

class MangledNames {
    @org.junit.jupiter.api.Test internal fun `is internal`() = Work.arrays(1)
    @org.junit.jupiter.api.Test fun `is well-defined`() = Work.arrays(2)
    @org.junit.jupiter.api.Test internal fun pays(cents: Cents) = Work.arrays(cents.amount)
    @org.junit.jupiter.api.Test internal suspend fun suspends() = Work.arrays(4)

    companion object {
        @JvmStatic fun main(arguments: Array<String>) = kotlinx.coroutines.runBlocking {
            Work.arrays(1)
            with(MangledNames()) { `is internal`(); `is well-defined`(); pays(Cents(3)); suspends() }
        }
    }
}
