package io.locker.kotlin

import io.locker.Locker
import io.locker.spring.CurrentHolds
import io.locker.spring.Locked
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.test.TestLocker
import java.io.IOException
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList
import java.util.function.Supplier
import java.util.logging.Handler
import java.util.logging.LogRecord
import java.util.logging.Logger
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.asContextElement
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.AbstractPlatformTransactionManager
import org.springframework.transaction.support.DefaultTransactionStatus
import org.springframework.transaction.support.TransactionSynchronizationManager
import org.springframework.transaction.support.TransactionTemplate

/** What a coroutine keeps of its caller: the dispatcher, thread-local values, and the thread's transaction. */
class CoroutineCallerTest {
    private val locks = TestLocker()
    private val context = AnnotationConfigApplicationContext().apply {
        registerBean(Locker::class.java, Supplier { locks.locker() }, { it.destroyMethodName = "" })
        register(Stock::class.java, Transactions::class.java, LockerAutoConfiguration::class.java)
        refresh()
    }
    private val stock = context.getBean(Stock::class.java)
    private val transaction = TransactionTemplate(context.getBean(Transactions::class.java))

    enum class Style { SUSPEND, FLOW, SUSPEND_FLOW }

    open class Stock {
        @Locked("a")
        open suspend fun value(work: suspend () -> String): String = work()

        @Locked("a")
        open fun cold(work: suspend () -> String): Flow<String> = flow { emit(work()) }

        @Locked("a")
        open suspend fun later(work: suspend () -> String): Flow<String> = flow { emit(work()) }

        @Locked("a")
        open suspend fun failing(failure: Throwable, pause: Long): Flow<String> = throw failure.also { delay(pause) }

        @Locked("a")
        open fun gaps(): Flow<String?> = flowOf("first", null)

        @Locked("a")
        @Transactional
        open suspend fun book(): Boolean = TransactionSynchronizationManager.isActualTransactionActive()
    }

    @EnableTransactionManagement
    open class Transactions : AbstractPlatformTransactionManager() {
        override fun doGetTransaction() = Any()

        override fun isExistingTransaction(it: Any) = TransactionSynchronizationManager.isActualTransactionActive()

        override fun doBegin(transaction: Any, definition: TransactionDefinition) {}

        override fun doCommit(status: DefaultTransactionStatus) {}

        override fun doRollback(status: DefaultTransactionStatus) {}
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
    fun theWorkHasItsCallersDispatcherAndContextElements(style: Style) {
        val tenant = ThreadLocal<String>()
        val caller = Thread.currentThread()
        val seen = runBlocking(tenant.asContextElement("north")) {
            call(style) { delay(1); "${tenant.get()} ${Thread.currentThread() == caller}" }
        }
        assertThat(seen).isEqualTo("north true")
    }

    @ParameterizedTest
    @EnumSource
    fun aCallInAnOlderSnapshotOfItsThreadIsRefused(style: Style) {
        transaction.isolationLevel = TransactionDefinition.ISOLATION_REPEATABLE_READ
        assertThatThrownBy { transaction.execute { runBlocking { call(style) { "done" } } } }
            .isInstanceOf(IllegalStateException::class.java)
            .hasMessageContainingAll("REPEATABLE READ", "joinTransaction = true")
        assertThat(transaction.execute { runBlocking(Dispatchers.IO) { call(style) { "done" } } }).isEqualTo("done")
    }

    @ParameterizedTest
    @EnumSource
    fun currentHoldsHasTheHoldOnEachThreadOfTheWork(style: Style) = runBlocking {
        val current = context.getBean(CurrentHolds::class.java)
        val name = call(style) { withContext(Dispatchers.IO) { delay(1); current.get("a").name().value() } }
        assertThat(name).isEqualTo("a")
        assertThatThrownBy { current.get("a") }.hasMessageContaining("is not inside")
        Unit
    }

    @ParameterizedTest
    @EnumSource
    fun theThreadsTransactionKeepsTheLockAndSharesItWithLaterCalls(style: Style) {
        var count = 0
        transaction.executeWithoutResult {
            repeat(2) {
                runBlocking { List(3) { async { call(style) { count = count.also { delay(1) } + 1; "" } } }.awaitAll() }
                assertThat(locks.isLocked("a")).isTrue()
            }
        }
        assertThat(count).isEqualTo(6)
        assertThat(locks.isLocked("a")).isFalse()
    }

    @ParameterizedTest
    @EnumSource
    fun aLaterCallOnAnotherDispatcherDoesNotWaitForTheTransaction(style: Style) {
        transaction.executeWithoutResult {
            runBlocking {
                call(style) { "" }
                assertThat(withContext(Dispatchers.IO) { call(style) { "done" } }).isEqualTo("done")
            }
            assertThat(runBlocking(Dispatchers.IO) { call(style) { "done" } }).isEqualTo("done")
        }
        assertThat(locks.isLocked("a")).isFalse()
    }

    @ParameterizedTest
    @EnumSource
    fun theTransactionKeepsNoLockOfADetachedCoroutine(style: Style) {
        transaction.executeWithoutResult {
            val outcome = CompletableFuture<String>()
            mono { call(style) { "done" } }.subscribe({ outcome.complete(it) }, { outcome.completeExceptionally(it) })
            assertThat(outcome.join()).isEqualTo("done")
            assertThat(locks.isLocked("a")).isFalse()
        }
    }

    @Test
    fun aFlowMayEmitNull() {
        assertThat(runBlocking { stock.gaps().toList() }).containsExactly("first", null)
    }

    @Test
    fun aSuspendingFunctionThatFailsBeforeItsFlowThrowsItsOwnException() {
        for (pause in 0L..1L) {
            assertThatThrownBy { runBlocking { stock.failing(IOException("full"), pause).toList() } }
                .isInstanceOf(IOException::class.java)
        }
    }

    @Test
    fun aSuspendingFunctionThatGetsNoTransactionIsReported() {
        val warnings = CopyOnWriteArrayList<String>()
        val logger = Logger.getLogger(Locked::class.java.name)
        val handler = object : Handler() {
            override fun publish(record: LogRecord) {
                warnings += listOf(record.message).filter { "Stock.book" in it }
            }

            override fun flush() {}

            override fun close() {}
        }
        logger.addHandler(handler)
        try {
            assertThat(transaction.execute { runBlocking { stock.book() } }).isTrue()
            assertThat(warnings).isEmpty()
            assertThat(runBlocking { stock.book() }).isFalse()
            assertThat(warnings).singleElement().asString().contains("runs without a transaction")
        } finally {
            logger.removeHandler(handler)
        }
    }
}
