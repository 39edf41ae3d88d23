package io.locker.kotlin

import io.locker.Locker
import io.locker.api.FencingToken
import io.locker.api.LockLostException
import io.locker.spring.Locked
import io.locker.spring.OnBusy
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.test.TestLocker
import io.locker.testkit.Await
import java.time.Duration
import java.util.concurrent.CountDownLatch
import java.util.concurrent.atomic.AtomicInteger
import java.util.function.Supplier
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.runInterruptible
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import reactor.core.publisher.Mono

/** `@Locked` on suspending functions and flows. */
class LockedCoroutineTest {
    private val locks = TestLocker()
    private val context = start(Stock::class.java)
    private val stock = context.getBean(Stock::class.java)

    enum class Style { SUSPEND, FLOW, SUSPEND_FLOW }

    open class Stock {
        @Locked("a")
        open suspend fun value(work: suspend () -> String): String = work()

        @Locked("a")
        open fun cold(work: suspend () -> String): Flow<String> = flow { emit(work()) }

        @Locked("a")
        open suspend fun later(work: suspend () -> String): Flow<String> = flow { emit(work()) }

        @Locked("item/#{#id}")
        open suspend fun token(id: Int, token: FencingToken?): String = "$id:$token"

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        open suspend fun unlessBusy(): String? = "ran"

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        open suspend fun quietly(calls: AtomicInteger) {
            calls.incrementAndGet()
        }

        @Locked(value = "a", onBusy = OnBusy.FALLBACK, fallback = "cached")
        open suspend fun fresh(id: Int): String = "fresh $id"

        open suspend fun cached(id: Int): String = "cached $id".also { delay(1) }

        @Locked(value = "a", interruptOnLoss = true)
        open suspend fun writtenOut(work: () -> Unit) = withContext(Dispatchers.IO) { work() }

        @Locked("a")
        open suspend fun interruptible(work: () -> Unit) = runInterruptible(Dispatchers.IO, work)

        @Locked("a")
        open suspend fun blocking(work: () -> Unit) = withContext(Dispatchers.IO) { work() }
    }

    open class Ledger {
        @Locked("a")
        @Transactional
        open suspend fun book(work: suspend () -> Unit) = work()
    }

    @EnableTransactionManagement
    open class Transactions : AbstractReactiveTransactionManager() {
        val rolledBack = CompletableDeferred<Unit>()

        override fun doGetTransaction(manager: TransactionSynchronizationManager) = Any()

        override fun doBegin(manager: TransactionSynchronizationManager, it: Any, definition: TransactionDefinition) =
            Mono.empty<Void>()

        override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
            Mono.empty<Void>()

        override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
            Mono.fromRunnable<Void> { rolledBack.complete(Unit) }
    }

    open class Mistake {
        @Locked(value = "a", onBusy = OnBusy.SKIP)
        open suspend fun count(): Int = 1
    }

    private fun start(vararg beans: Class<*>) = AnnotationConfigApplicationContext().apply {
        registerBean(Locker::class.java, Supplier { locks.locker() }, { it.destroyMethodName = "" })
        register(*beans, LockerAutoConfiguration::class.java)
        refresh()
    }

    @AfterEach
    fun close() {
        context.close()
        locks.close()
    }

    private suspend fun call(style: Style, work: suspend () -> String) = when (style) {
        Style.SUSPEND -> stock.value(work)
        Style.FLOW -> stock.cold(work).single()
        Style.SUSPEND_FLOW -> stock.later(work).single()
    }

    @ParameterizedTest
    @EnumSource
    fun coroutinesExcludeEachOtherAcrossSuspensions(style: Style) {
        var count = 0
        runBlocking { repeat(20) { launch { call(style) { count = count.also { delay(1) } + 1; "done" } } } }
        assertThat(count).isEqualTo(20)
        assertThat(locks.isLocked("a")).isFalse()
    }

    @ParameterizedTest
    @EnumSource
    fun nestedCallsShareTheHoldAndParallelOnesTakeTurns(style: Style) {
        var count = 0
        runBlocking {
            call(style) {
                coroutineScope {
                    List(10) { async { call(style) { count = count.also { delay(1) } + 1; "done" } } }.awaitAll().last()
                }
            }
        }
        assertThat(count).isEqualTo(10)
    }

    @ParameterizedTest
    @EnumSource
    fun aCancelledCoroutineKeepsTheLockThroughItsFinallyBlock(style: Style) = runBlocking(Dispatchers.Default) {
        val inside = CompletableDeferred<Unit>()
        val cleaning = CompletableDeferred<Unit>()
        val cleaned = CompletableDeferred<Unit>()
        val job = launch {
            call(style) {
                try {
                    inside.complete(Unit)
                    awaitCancellation()
                } finally {
                    withContext(NonCancellable) {
                        cleaning.complete(Unit)
                        cleaned.await()
                    }
                }
            }
        }
        inside.await()
        job.cancel()
        cleaning.await()
        try {
            Await.always(Duration.ofMillis(100), "the lock is held") { locks.isLocked("a") }
        } finally {
            cleaned.complete(Unit)
        }
        Await.until("the release") { !locks.isLocked("a") }
    }

    @ParameterizedTest
    @EnumSource
    fun aLossCancelsTheCoroutineAndIsThrown(style: Style) {
        assertThatThrownBy { runBlocking { call(style) { locks.breakLock("a"); awaitCancellation() } } }
            .isInstanceOf(LockLostException::class.java)
    }

    @Test
    fun theRollbackWaitsForACancelledCoroutine() = runBlocking(Dispatchers.Default) {
        val inside = CompletableDeferred<Unit>()
        val cleaned = CompletableDeferred<Unit>()
        start(Transactions::class.java, Ledger::class.java).use { transactional ->
            val rolledBack = transactional.getBean(Transactions::class.java).rolledBack
            val job = launch {
                transactional.getBean(Ledger::class.java).book {
                    inside.complete(Unit)
                    withContext(NonCancellable) { cleaned.await() }
                }
            }
            inside.await()
            job.cancel()
            try {
                Await.always(Duration.ofMillis(100), "the transaction is open") { !rolledBack.isCompleted }
            } finally {
                cleaned.complete(Unit)
            }
            rolledBack.await()
        }
    }

    @Test
    fun aLossInterruptsBlockingCodeOnRequest() {
        val interrupted = CountDownLatch(1)
        val work = {
            try {
                Thread { locks.breakLock("a") }.start()
                CountDownLatch(1).await()
            } catch (expected: InterruptedException) {
                interrupted.countDown()
            }
        }
        assertThatThrownBy { runBlocking { stock.interruptible(work) } }.isInstanceOf(LockLostException::class.java)
        Await.until("the interrupt") { interrupted.count == 0L }
    }

    @ParameterizedTest
    @ValueSource(booleans = [false, true])
    fun aLossDoesNotInterruptACoroutineByDefault(isWrittenOut: Boolean) {
        val interrupted = CompletableDeferred<Boolean>()
        val work: () -> Unit = {
            locks.breakLock("a")
            interrupted.complete(runCatching { Thread.sleep(300) }.isFailure)
        }
        assertThatThrownBy { runBlocking { if (isWrittenOut) stock.writtenOut(work) else stock.blocking(work) } }
            .isInstanceOf(LockLostException::class.java)
        assertThat(runBlocking { interrupted.await() }).isFalse()
    }

    @Test
    fun theNameUsesTheArgumentsAndTheTokenIsPassed() {
        assertThat(runBlocking { stock.token(7, null) }).matches("7:\\d+")
        locks.holdElsewhere("item/8")
        assertThat(runBlocking { stock.token(9, null) }).startsWith("9:")
    }

    @Test
    fun aBusyLockSkipsOrFallsBack(): Unit = runBlocking {
        val calls = AtomicInteger()
        assertThat(listOf(stock.unlessBusy(), stock.fresh(1))).containsExactly("ran", "fresh 1")
        locks.holdElsewhere("a")
        stock.quietly(calls)
        assertThat(listOf(stock.unlessBusy(), stock.fresh(1))).containsExactly(null, "cached 1")
        assertThat(calls).hasValue(0)
    }

    @Test
    fun aFunctionThatMustReturnAValueCannotBeSkipped() {
        assertThatThrownBy { start(Mistake::class.java) }.hasMessageContainingAll("Mistake.count", "nullable type")
    }
}
