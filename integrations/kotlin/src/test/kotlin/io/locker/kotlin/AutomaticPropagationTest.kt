package io.locker.kotlin

import io.locker.Locker
import io.locker.spring.Locked
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.test.TestLocker
import io.locker.testkit.Await
import io.micrometer.context.ContextRegistry
import java.time.Duration
import java.util.function.Supplier
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactive.asFlow
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.parallel.Isolated
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.transaction.support.TransactionTemplate
import reactor.core.publisher.Flux
import reactor.core.publisher.Hooks
import reactor.core.publisher.Mono

/** Reactor's automatic context propagation wraps each flow, in the whole JVM. */
@Isolated
class AutomaticPropagationTest {
    private val locks = TestLocker()
    private val context = AnnotationConfigApplicationContext().apply {
        registerBean(Locker::class.java, Supplier { locks.locker() }, { it.destroyMethodName = "" })
        register(Stock::class.java, LockerAutoConfiguration::class.java)
        refresh()
    }

    enum class Style { FLOW, SUSPEND_FLOW, FLOW_INSIDE_FLUX }

    open class Stock {
        @Locked("a")
        open fun cold(work: Flow<String>): Flow<String> = work

        @Locked("a")
        open suspend fun later(work: Flow<String>): Flow<String> = work

        @Locked("a")
        open fun flux(work: Flow<String>): Flux<String> = Mono.just(1).hide().flatMapMany { work.asFlux() }
    }

    @BeforeEach
    fun enable() = Hooks.enableAutomaticContextPropagation()

    @AfterEach
    fun close() {
        Hooks.disableAutomaticContextPropagation()
        context.close()
        locks.close()
    }

    @Test
    fun anUnrelatedSubscriptionInATransactionKeepsItsThreadLocalValues() {
        val tenant = ThreadLocal<String?>().apply { set("north") }
        val seen = mutableListOf<String?>()
        ContextRegistry.getInstance().registerThreadLocalAccessor("callback", tenant)
        try {
            TransactionTemplate(CoroutineCallerTest.Transactions()).executeWithoutResult {
                Mono.just(1).doOnNext { seen += tenant.get() }.subscribe { seen += tenant.get() }
                Flux.just(1, 2).subscribe { seen += tenant.get() }
                seen += Mono.fromCallable { tenant.get() }.block()
            }
        } finally {
            ContextRegistry.getInstance().removeThreadLocalAccessor("callback")
        }
        assertThat(seen).hasSize(5).containsOnly("north")
    }

    @ParameterizedTest
    @EnumSource
    fun aCancelledFlowKeepsTheLockUntilItHasEnded(style: Style) = runBlocking(Dispatchers.Default) {
        val stock = context.getBean(Stock::class.java)
        val inside = CompletableDeferred<Unit>()
        val cleaned = CompletableDeferred<Unit>()
        val work = flow<String> {
            withContext(NonCancellable) {
                inside.complete(Unit)
                cleaned.await()
            }
        }
        val job = launch {
            when (style) {
                Style.FLOW -> stock.cold(work)
                Style.SUSPEND_FLOW -> stock.later(work)
                Style.FLOW_INSIDE_FLUX -> stock.flux(work).asFlow()
            }.collect()
        }
        inside.await()
        job.cancel()
        job.join()
        try {
            Await.always(Duration.ofMillis(100), "the lock is held") { locks.isLocked("a") }
        } finally {
            cleaned.complete(Unit)
        }
        Await.until("the release") { !locks.isLocked("a") }
    }
}
