package io.locker.kotlin.differential

import kotlin.random.Random
import kotlin.reflect.KClass

/** What a method returns. The twins of the first five have no trace of Kotlin, so Spring takes them for Java. */
enum class Style(val template: KClass<out Template>) {
    BLOCKING(BlockingTemplate::class),
    FUTURE(FutureTemplate::class),
    MONO(MonoTemplate::class),
    FLUX(FluxTemplate::class),
    RESPONSE(ResponseTemplate::class),
    FLOW(FlowTemplate::class),
    SUSPEND(SuspendTemplate::class),
    SUSPEND_FLOW(SuspendFlowTemplate::class),
    SUSPEND_RESPONSE(SuspendResponseTemplate::class),
    ;

    val isReactive get() = this >= MONO
    val isKotlin get() = this >= FLOW
    val suspends get() = this >= SUSPEND
    val isStream get() = this == FLUX || this == FLOW || this == SUSPEND_FLOW
    val isResponse get() = this == RESPONSE || this == SUSPEND_RESPONSE
}

/** What else concerns a method. */
enum class Neighbour {
    ALONE,
    CACHEABLE,
    CACHE_SYNC,
    CACHE_PUT,
    RETRY,

    /** Spring's retry beside `holdAtLeast`, with which the attempts share a hold. */
    RETRY_IN_HOLD,
    RESILIENCE4J,
    SECURITY,
    VALIDATION,
    ASYNC,
    OBSERVED,

    /** Reactor's automatic context propagation. */
    PROPAGATION,
    ;

    val caches get() = this in CACHEABLE..CACHE_PUT
    val retries get() = this in RETRY..RESILIENCE4J
}

/** The method's own transaction: of R2DBC if it is reactive, and otherwise of JDBC. */
enum class Transaction { NO_TRANSACTION, TRANSACTIONAL, GUARDED }

/** Who calls a method. The first five belong to an application with servlets, and the others to one with WebFlux. */
enum class Caller {
    BEAN,
    JDBC_TRANSACTION,
    MVC,
    LISTENER,
    JOB,
    REACTIVE_BEAN,
    R2DBC_TRANSACTION,
    WEBFLUX,
    ROUTE,

    /** A route whose filter drops the body of the handler's response. */
    REPLACING_ROUTE,
    ;

    val isReactive get() = this >= REACTIVE_BEAN
    val hasTransaction get() = this == JDBC_TRANSACTION || this == R2DBC_TRANSACTION
}

/** The course of one call. Each twin goes through all that apply to it, in this order. */
enum class Scenario(val appliesTo: Combination.() -> Boolean) {
    ORDINARY({ true }),
    CACHED({ neighbour.caches }),

    /** The first two attempts fail. A retry makes three. */
    FAILING({ true }),

    /** The user lacks the role, and the argument is invalid. */
    REJECTED({ neighbour == Neighbour.SECURITY || neighbour == Neighbour.VALIDATION }),
    CALLED_TWICE({ caller.hasTransaction }),
    CALLER_ROLLS_BACK({ caller.hasTransaction }),

    /** The caller cancels in the middle of the work: of the second attempt, if a neighbour retries. */
    CANCELLED({ style.isReactive && caller == Caller.REACTIVE_BEAN }),
}

/** One method and its caller. */
data class Combination(val style: Style, val neighbour: Neighbour, val transaction: Transaction, val caller: Caller) {
    val setup get() = Setup(caller.isReactive, neighbour == Neighbour.PROPAGATION)

    private val exists
        get() = when (caller) {
            Caller.ROUTE -> true
            Caller.REPLACING_ROUTE -> style.isResponse
            // Spring Kafka subscribes to no stream.
            Caller.LISTENER -> !style.isResponse && !style.isStream
            // A job has no argument, and no holdAtLeast.
            Caller.JOB -> !style.isResponse && neighbour != Neighbour.VALIDATION && neighbour != Neighbour.RETRY_IN_HOLD
            else -> !style.isResponse
        }

    private val isRefusedBySpring
        get() = when (neighbour) {
            Neighbour.ASYNC -> style != Style.FUTURE
            Neighbour.SECURITY -> caller.isReactive && !style.isReactive
            Neighbour.CACHEABLE, Neighbour.CACHE_SYNC -> style == Style.SUSPEND_FLOW
            else -> false
        } || (caller == Caller.JOB && style == Style.FUTURE)

    override fun toString() = "$style $neighbour $transaction $caller"

    companion object {
        val ALL = Style.entries.flatMap { style ->
            Neighbour.entries.flatMap { neighbour ->
                Transaction.entries.flatMap { transaction ->
                    Caller.entries.map { Combination(style, neighbour, transaction, it) }
                }
            }
        }.filter { it.exists && !it.isRefusedBySpring }

        /** Returns a random share that has each method with some caller, and each caller with each other feature. */
        fun share(seed: Long): List<Combination> {
            val covered = HashSet<List<Enum<*>>>()
            return ALL.shuffled(Random(seed)).filter { (style, neighbour, transaction, caller) ->
                val withCaller = listOf(style, neighbour, transaction).map { listOf(it, caller) }
                covered.addAll(withCaller + listOf(listOf(style, neighbour, transaction)))
            }
        }
    }
}
