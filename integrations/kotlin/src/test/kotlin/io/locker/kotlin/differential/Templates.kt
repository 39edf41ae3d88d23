package io.locker.kotlin.differential

import io.locker.kotlin.differential.Call.Companion.current
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.flow.Flow
import org.springframework.web.reactive.function.server.ServerResponse
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono

/**
 * The class of one style, from which [Twin] makes copies. A job is `tick`, and all other callers call `work`. A method
 * must be a single call, because the copy would still refer to the lambdas and coroutines of the original.
 */
open class Template {
    /** The name of the bean's job. */
    val job = current.lock
}

class BlockingTemplate : Template() {
    fun work(id: String, note: String): String = current.work().blocking()

    fun tick(): String = current.work().blocking()
}

class FutureTemplate : Template() {
    fun work(id: String, note: String): CompletableFuture<String> = current.work().future()

    fun tick(): CompletableFuture<String> = current.work().future()
}

class MonoTemplate : Template() {
    fun work(id: String, note: String): Mono<String> = current.work().mono()

    fun tick(): Mono<String> = current.work().mono()
}

class FluxTemplate : Template() {
    fun work(id: String, note: String): Flux<String> = current.work().flux()

    fun tick(): Flux<String> = current.work().flux()
}

class ResponseTemplate : Template() {
    fun work(id: String, note: String): Mono<ServerResponse> = current.work().response()
}

class FlowTemplate : Template() {
    fun work(id: String, note: String): Flow<String> = current.work().flow()

    fun tick(): Flow<String> = current.work().flow()
}

class SuspendTemplate : Template() {
    suspend fun work(id: String, note: String): String = current.work().suspending()

    suspend fun tick(): String = current.work().suspending()
}

class SuspendFlowTemplate : Template() {
    suspend fun work(id: String, note: String): Flow<String> = current.work().flow()

    suspend fun tick(): Flow<String> = current.work().flow()
}

class SuspendResponseTemplate : Template() {
    suspend fun work(id: String, note: String): ServerResponse = current.work().suspendingResponse()
}
