package io.locker.kotlin

import io.locker.Locker
import io.locker.spring.Locked
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.test.TestLocker
import java.util.function.Supplier
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.context.annotation.AnnotationConfigApplicationContext

/** The check for calls on `this` sees through the methods and classes that Kotlin generates. */
class CallOnThisTest {
    private val locks = TestLocker()

    open class Stock {
        @Locked("a")
        open fun add(amount: Int = 1, work: () -> Boolean): Boolean = amount > 0 && work()

        @Locked("a")
        open suspend fun addLater(amount: Int = 1, work: () -> Boolean): Boolean {
            yield()
            return amount > 0 && work()
        }

        @Locked("a")
        open suspend fun addTwice(work: () -> Boolean): Boolean {
            coroutineScope { launch { addLater(work = work) } }
            return helper(work)
        }

        private suspend fun helper(work: () -> Boolean): Boolean {
            yield()
            return add(work = work) && addLater(work = work)
        }

        open suspend fun addTo(other: Stock, work: () -> Boolean): Boolean {
            yield()
            return other.add(work = work) && other.addLater(work = work)
        }
    }

    open class WithDefault : Stock() {
        open fun outer() = add { true }
    }

    open class AfterSuspension : Stock() {
        open suspend fun outer(): Boolean {
            yield()
            return addLater { true }
        }
    }

    open class InCoroutine : Stock() {
        open fun outer() = runBlocking { launch { addLater { true } }.join() }
    }

    open class InLambda : Stock() {
        open fun outer(): () -> Boolean = { add { true } }
    }

    open class ByReference : Stock() {
        open fun outer(): (Int, () -> Boolean) -> Boolean = this::add
    }

    private fun start(bean: Class<*>) = AnnotationConfigApplicationContext().apply {
        registerBean(Locker::class.java, Supplier { locks.locker() }, { it.destroyMethodName = "" })
        register(bean, LockerAutoConfiguration::class.java)
        refresh()
    }

    @AfterEach
    fun close() = locks.close()

    @Test
    fun defaultArgumentsAndSuspendingFunctionsKeepTheirLocks() {
        start(Stock::class.java).use { context ->
            val stock = context.getBean(Stock::class.java)
            val isLocked = { locks.isLocked("a") }

            assertThat(stock.add(work = isLocked)).isTrue()
            runBlocking {
                assertThat(stock.addLater(work = isLocked)).isTrue()
                assertThat(stock.addTwice(isLocked)).isTrue()
                assertThat(stock.addTo(stock, isLocked)).isTrue()
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
        classes = [WithDefault::class, AfterSuspension::class, InCoroutine::class, InLambda::class, ByReference::class],
    )
    fun aCallThatWouldTakeNoLockStopsTheStart(bean: Class<*>) {
        assertThatThrownBy { start(bean) }.hasMessageContainingAll("on this", "caller=${bean.name}.outer")
    }
}
