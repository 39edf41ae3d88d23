package io.locker.kotlin.differential

import io.locker.kotlin.Point
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeUnit
import kotlin.coroutines.ContinuationInterceptor
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineName
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.withContext
import org.springframework.web.reactive.function.server.ServerResponse
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono

/** The body of a method in each style. An attempt looks around, writes a row, lets time pass, and looks again. */
class Work(private val call: Call) {
    private val combination = call.twin.combination
    private val database = call.application.database

    fun blocking(): String = Attempt().use {
        it.writeWithJdbc()
        it.end()
    }

    /** A failure is known at the return, because only then does Spring roll back. */
    fun future(): CompletableFuture<String> {
        val attempt = Attempt()
        return try {
            attempt.writeWithJdbc()
            if (attempt.fails) attempt.end()
            val later = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, call.application.threads)
            CompletableFuture.supplyAsync({ attempt.use { it.end() } }, later)
        } catch (failure: RuntimeException) {
            attempt.close()
            CompletableFuture.failedFuture(failure)
        }
    }

    fun mono(): Mono<String> =
        Mono.using({ Attempt() }, { it.write().then(it.pause()).map { _ -> it.end() } }, { it.close() })

    fun flux(): Flux<String> = mono().flux().concatWithValues("more")

    fun response(): Mono<ServerResponse> = mono().flatMap(::respond)

    suspend fun suspending(): String = Attempt().use {
        val context = currentCoroutineContext()
        call.observe(Aspect.CONTEXT, "dispatcher", context[ContinuationInterceptor]?.javaClass?.simpleName)
        call.observe(Aspect.CONTEXT, "coroutine", context[CoroutineName])
        it.write().awaitSingleOrNull()
        try {
            it.pause().awaitSingle()
        } catch (cancellation: CancellationException) {
            withContext(NonCancellable) { delay(20) }
            it.witness.pass(Point.AFTER_WRITE)
            throw cancellation
        }
        it.end()
    }

    fun flow(): Flow<String> = kotlinx.coroutines.flow.flow {
        emit(suspending())
        emit("more")
    }

    suspend fun suspendingResponse(): ServerResponse = respond(suspending()).awaitSingle()

    private fun respond(value: String): Mono<ServerResponse> =
        ServerResponse.ok().body(Mono.fromCallable { value.also { call.witness("the body") } }, String::class.java)

    private inner class Attempt : AutoCloseable {
        private val number = call.attempts.incrementAndGet()
        private val name = "attempt $number"
        val witness = call.witness(name)
        private val isCancelled = call.scenario == Scenario.CANCELLED
        val fails = when (call.scenario) {
            Scenario.FAILING -> number <= 2
            Scenario.CANCELLED -> number == 1 && combination.neighbour.retries
            else -> false
        }

        init {
            call.working.incrementAndGet()
            call.look(name)
        }

        fun writeWithJdbc() = checkGuard(database.writeWithJdbc(call, number, witness))

        /** Without a transaction of its own, reactive work uses that of its caller, even if that is JDBC's. */
        fun write(): Mono<Unit> = Mono.deferContextual { context ->
            call.observe(Aspect.CONTEXT, "$name: tenant", context.getOrDefault<String>(Application.TENANT_KEY, null))
            val hasOwn = combination.transaction != Transaction.NO_TRANSACTION
            if (combination.caller == Caller.JDBC_TRANSACTION && !hasOwn) {
                Mono.just(writeWithJdbc())
            } else {
                database.writeWithR2dbc(call, number, witness).map(::checkGuard)
            }
        }

        private fun checkGuard(guardsToken: Long) {
            if (combination.transaction == Transaction.GUARDED && guardsToken != witness.token?.value()) {
                call.violations += "An attempt has not checked its guard. attempt=$number"
            }
        }

        fun pause(): Mono<*> = if (isCancelled && !fails) {
            Mono.fromFuture(call.resumption, true).doOnRequest { call.paused.complete(true) }
        } else {
            Mono.delay(Duration.ofMillis(1))
        }

        fun end(): String {
            if (!call.resumption.isDone) {
                call.look("end of $name")
                witness.pass(Point.AFTER_WRITE)
            }
            return if (fails) throw ArithmeticException() else "value"
        }

        override fun close() {
            call.working.decrementAndGet()
        }
    }
}
