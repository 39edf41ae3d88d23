package io.locker.kotlin.differential

import io.github.resilience4j.retry.annotation.Retry
import io.locker.spring.Locked
import io.locker.spring.LockedJob
import io.micrometer.observation.annotation.Observed
import jakarta.validation.constraints.Pattern
import org.springframework.cache.annotation.CachePut
import org.springframework.cache.annotation.Cacheable
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.support.KafkaHeaders.RECEIVED_KEY
import org.springframework.messaging.handler.annotation.Header
import org.springframework.messaging.handler.annotation.Payload
import org.springframework.retry.annotation.Backoff
import org.springframework.retry.annotation.EnableRetry
import org.springframework.retry.annotation.Retryable
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.security.access.prepost.PreAuthorize
import org.springframework.transaction.annotation.Transactional
import org.springframework.util.ClassUtils
import org.springframework.validation.annotation.Validated
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RequestBody
import org.springframework.web.bind.annotation.RestController

/** The method of a combination, with or without its lock. Nothing else tells the two apart. */
class Twin(val combination: Combination, val isLocked: Boolean) {
    private val style = combination.style
    private val neighbour = combination.neighbour
    private val caller = combination.caller
    private val isHandler = caller == Caller.MVC || caller == Caller.WEBFLUX

    val source = ClassCopy(
        template = style.template,
        onClass = listOfNotNull(
            Mark(RestController::class).takeIf { isHandler },
            Mark(Validated::class).takeIf { neighbour == Neighbour.VALIDATION },
        ),
        method = if (caller == Caller.JOB) "tick" else "work",
        onMethod = listOfNotNull(lock().takeIf { isLocked }, transaction(), neighbour(), trigger()),
        onParameters = parameters(),
        isKotlin = style.isKotlin,
    )

    private fun lock(): Mark {
        val guard = "guard" to (combination.transaction == Transaction.GUARDED)
        if (caller == Caller.JOB) {
            return Mark(LockedJob::class, "value" to "#{job}", guard)
        }
        val minimum = "holdAtLeast" to if (neighbour == Neighbour.RETRY_IN_HOLD) "1ms" else ""
        return Mark(Locked::class, "value" to "#{@application.call.evaluateName(#id)}", guard, minimum)
    }

    private fun transaction() = Mark(Transactional::class, "value" to if (style.isReactive) "r2dbc" else "jdbc")
        .takeIf { combination.transaction != Transaction.NO_TRANSACTION }

    private fun neighbour() = when (neighbour) {
        Neighbour.CACHEABLE -> Mark(Cacheable::class, *CACHE)
        Neighbour.CACHE_SYNC -> Mark(Cacheable::class, *CACHE, "sync" to true)
        Neighbour.CACHE_PUT -> Mark(CachePut::class, *CACHE)
        Neighbour.RETRY, Neighbour.RETRY_IN_HOLD -> RETRYABLE
        Neighbour.RESILIENCE4J -> Mark(Retry::class, "name" to "work")
        Neighbour.SECURITY -> Mark(PreAuthorize::class, "value" to "hasRole('USER')")
        Neighbour.ASYNC -> Mark(Async::class)
        Neighbour.OBSERVED -> Mark(Observed::class, "name" to OBSERVATION)
        Neighbour.ALONE, Neighbour.VALIDATION, Neighbour.PROPAGATION -> null
    }

    private fun trigger() = when (caller) {
        Caller.MVC, Caller.WEBFLUX -> Mark(PostMapping::class)
        Caller.LISTENER -> Mark(KafkaListener::class, "topics" to listOf("work"), "errorHandler" to "listenerErrors")
        Caller.JOB -> Mark(Scheduled::class, "fixedDelayString" to "P1D")
        else -> null
    }

    private fun parameters(): List<List<Mark>> {
        val (id, note) = when {
            isHandler -> Mark(PathVariable::class, "value" to "id") to Mark(RequestBody::class)
            caller == Caller.LISTENER -> Mark(Header::class, "value" to RECEIVED_KEY) to Mark(Payload::class)
            else -> null to null
        }
        val constraint = Mark(Pattern::class, "regexp" to "valid").takeIf { neighbour == Neighbour.VALIDATION }
        return listOf(listOfNotNull(id), listOfNotNull(note, constraint))
    }

    companion object {
        const val OBSERVATION = "work"
        private val CACHE = arrayOf("value" to listOf("results"), "key" to "@application.call.cacheKey")

        /** Since version 7, Spring has a retry of its own, which also subscribes again. */
        private const val RESILIENCE = "org.springframework.resilience.annotation"
        val HAS_RESILIENCE = ClassUtils.isPresent("$RESILIENCE.Retryable", null)
        val ENABLE_RETRY = if (HAS_RESILIENCE) Mark("$RESILIENCE.EnableResilientMethods") else Mark(EnableRetry::class)
        private val RETRYABLE = if (HAS_RESILIENCE) {
            Mark("$RESILIENCE.Retryable", mapOf("delay" to 1L))
        } else {
            Mark(Retryable::class, "backoff" to Mark(Backoff::class, "delay" to 1L))
        }
    }
}
