package io.locker.kotlin.differential

import java.time.Duration
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.reactor.mono
import org.springframework.context.annotation.Bean
import org.springframework.mock.http.server.reactive.MockServerHttpRequest
import org.springframework.mock.http.server.reactive.MockServerHttpResponse
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity
import org.springframework.security.core.context.ReactiveSecurityContextHolder
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.web.reactive.config.EnableWebFlux
import org.springframework.web.reactive.function.server.EntityResponse
import org.springframework.web.reactive.function.server.RouterFunction
import org.springframework.web.reactive.function.server.RouterFunctions
import org.springframework.web.reactive.function.server.ServerResponse
import org.springframework.web.reactive.result.method.RequestMappingInfo
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping
import org.springframework.web.server.WebFilter
import org.springframework.web.server.adapter.WebHttpHandlerBuilder
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import reactor.core.scheduler.Schedulers

/** Callers that begin on an event loop. The subscriber's context carries the user, the tenant and the MDC. */
@EnableWebFlux
@EnableReactiveMethodSecurity(proxyTargetClass = true)
class ReactiveStack(private val application: Application) : Stack {
    private val server by lazy { WebHttpHandlerBuilder.applicationContext(application.context).build() }

    @Volatile
    private lateinit var routed: Target

    override fun perform(call: Call, target: Target) {
        val result = when (call.twin.combination.caller) {
            Caller.REACTIVE_BEAN -> asUser(call, resultOf(call, target))
            Caller.R2DBC_TRANSACTION -> asUser(call, inTransaction(call, target))
            Caller.WEBFLUX -> postToHandler(call, target)
            else -> post(call, "/route").also { routed = target }
        }
        val subscription = result.subscribeOn(Schedulers.parallel()).toFuture()
        if (call.scenario == Scenario.CANCELLED) {
            cancel(call, subscription)
        } else {
            call.outcome.complete(subscription.join())
        }
    }

    /** A cache does not pass a cancellation on. Work that goes on for that reason must keep the lock. */
    private fun cancel(call: Call, subscription: CompletableFuture<*>) {
        CompletableFuture.anyOf(call.paused, subscription).join()
        subscription.cancel(false)
        Call.within(Duration.ofMillis(200)) { call.working.get() == 0 }
        if (call.isFree && call.working.get() > 0) {
            call.violations += "The work has outlived its hold after a cancellation."
        }
        call.resumption.complete(true)
        call.outcome.complete("cancelled")
    }

    private fun <T : Any> asUser(call: Call, work: Mono<T>): Mono<T> = work
        .contextWrite(ReactiveSecurityContextHolder.withAuthentication(call.user))
        .contextWrite { it.put(Application.TENANT_KEY, "north").put(Call.TRACE, "7") }

    private fun resultOf(call: Call, target: Target): Mono<Any> {
        val style = call.twin.combination.style
        if (style.isKotlin) {
            return mono(Dispatchers.Default + target.elements) { target.await() }
        }
        val result = Mono.defer<Any> {
            when (val value = target.invoke()) {
                is CompletableFuture<*> -> Mono.fromFuture(value)
                is Mono<*> -> value
                is Flux<*> -> value.collectList()
                else -> Mono.justOrEmpty(value)
            }
        }
        return result.subscribeOn(if (style.isReactive) Schedulers.parallel() else Schedulers.boundedElastic())
    }

    private fun inTransaction(call: Call, target: Target) =
        TransactionalOperator.create(application.database.r2dbcTransactions).execute { status ->
            resultOf(call, target).repeat(call.times - 1L).doOnComplete {
                if (call.scenario == Scenario.CALLER_ROLLS_BACK) status.setRollbackOnly()
            }
        }.collectList()

    private fun postToHandler(call: Call, target: Target): Mono<String> {
        val mappings = application.context.getBean(RequestMappingHandlerMapping::class.java)
        val path = RequestMappingInfo.paths("/${call.id}/{id}").build()
        mappings.registerMapping(path, target.bean, target.method)
        return post(call, "/${call.id}/${call.id}").doOnTerminate { mappings.unregisterMapping(path) }
    }

    private fun post(call: Call, path: String): Mono<String> {
        val body = StringBuffer()
        val response = MockServerHttpResponse()
        response.setWriteHandler { buffers -> buffers.doOnNext { body.append(it.toString(Charsets.UTF_8)) }.then() }
        return Mono.defer { server.handle(MockServerHttpRequest.post(path).body(call.note), response) }
            .then(Mono.fromCallable { "${response.statusCode?.value() ?: 200} $body" })
    }

    @Bean
    fun authentication() = WebFilter { exchange, chain ->
        val call = Call.current
        asUser(call, chain.filter(exchange)).doOnError { call.observe(Aspect.ADVICE, "failure in a filter", it) }
    }

    @Bean
    fun route(): RouterFunction<ServerResponse> = RouterFunctions.route()
        .POST("/route") { _ -> resultOf(Call.current, routed).flatMap(::toResponse) }
        .filter { request, next -> next.handle(request).flatMap(::filter) }
        .build()

    private fun toResponse(result: Any) =
        if (result is ServerResponse) Mono.just(result) else ServerResponse.ok().bodyValue(result.toString())

    private fun filter(response: ServerResponse): Mono<ServerResponse> {
        val call = Call.current
        call.observe(Aspect.ADVICE, "entity in a filter", (response as? EntityResponse<*>)?.entity() is Mono<*>)
        val replaces = call.twin.combination.caller == Caller.REPLACING_ROUTE
        return if (replaces) ServerResponse.from(response).build() else Mono.just(response)
    }
}
