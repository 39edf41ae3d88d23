package io.locker.kotlin

import io.locker.Locker
import io.locker.spring.Locked
import io.locker.spring.OnBusy
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.test.TestLocker
import io.locker.testkit.Await
import java.util.concurrent.CopyOnWriteArrayList
import java.util.function.Supplier
import java.util.logging.Handler
import java.util.logging.LogRecord
import java.util.logging.Logger
import kotlin.concurrent.thread
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader
import org.springframework.mock.web.MockServletContext
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders
import org.springframework.test.web.servlet.setup.MockMvcBuilders
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.RestController
import org.springframework.web.context.request.RequestContextHolder
import org.springframework.web.context.support.GenericWebApplicationContext
import org.springframework.web.servlet.config.annotation.DelegatingWebMvcConfiguration

/** A suspending handler of Spring MVC starts on the thread of its request, which has the user and the tenant. */
class SuspendingHandlerTest {
    private val locks = TestLocker()
    private val warnings = CopyOnWriteArrayList<String>()
    private val logger = Logger.getLogger(Locked::class.java.name)
    private val handler = object : Handler() {
        override fun publish(record: LogRecord) {
            warnings += listOf(record.message).filter { Shop::class.java.name in it }
        }

        override fun flush() {}

        override fun close() {}
    }.also(logger::addHandler)
    private val context = GenericWebApplicationContext(MockServletContext()).apply {
        registerBean(Locker::class.java, Supplier { locks.locker() }, { it.destroyMethodName = "" })
        AnnotatedBeanDefinitionReader(this)
            .register(Shop::class.java, DelegatingWebMvcConfiguration::class.java, LockerAutoConfiguration::class.java)
        refresh()
    }

    @RestController
    open class Shop {
        @GetMapping("/sell/{id}")
        @Locked("a/#{#id}")
        open suspend fun sell(@PathVariable("id") id: Int): String = "sold ${hasRequest()}"

        @GetMapping("/look")
        @Locked(value = "a/1", onBusy = OnBusy.FALLBACK, fallback = "guess")
        open suspend fun look(): String = "looked"

        open suspend fun guess(): String = "guessed ${hasRequest()}"

        private fun hasRequest() = RequestContextHolder.getRequestAttributes() != null
    }

    @AfterEach
    fun close() {
        logger.removeHandler(handler)
        context.close()
        locks.close()
    }

    private fun get(path: String) = MockMvcBuilders.webAppContextSetup(context).build()
        .perform(MockMvcRequestBuilders.get(path)).andReturn().getAsyncResult(Await.SOON.toMillis())

    @Test
    fun aHandlerWithAFreeLockHasItsRequestAndGetsNoWarning() {
        assertThat(get("/sell/1")).isEqualTo("sold true")
        assertThat(warnings).isEmpty()
    }

    @Test
    fun aHandlerThatHasWaitedHasItsRequest() {
        val elsewhere = locks.holdElsewhere("a/1")
        thread {
            Await.until("the handler waits") { locks.locker().lock("a/1").inspect().waiters().isNotEmpty() }
            elsewhere.close()
        }
        assertThat(get("/sell/1")).isEqualTo("sold true")
    }

    @Test
    fun aFallbackHasTheRequest() {
        locks.holdElsewhere("a/1")
        assertThat(get("/look")).isEqualTo("guessed true")
    }
}
