package io.locker.kotlin.differential

import io.locker.kotlin.Witness
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CompletionException
import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicInteger
import java.util.concurrent.locks.LockSupport
import org.slf4j.MDC
import org.springframework.security.authentication.TestingAuthenticationToken
import org.springframework.security.core.context.SecurityContextHolder
import org.springframework.web.context.request.RequestContextHolder
import reactor.core.scheduler.Schedulers

/** What the twins are compared in. */
enum class Aspect {
    /** The value, the exception, or the status and body of the response. */
    RESULT,

    /** Whether the call itself throws, rather than its future or its publisher. */
    THROWN,
    COUNT,

    /** The evaluations of the lock's name beyond one for each call or attempt. */
    NAME,
    COMMITTED,
    THREAD_LOCAL,

    /** The context of the subscriber or the coroutine. */
    CONTEXT,

    /** What advice and filters get. */
    ADVICE,
    EVENT_LOOP,
}

/** One thing that can be observed of a call. */
data class Fact(val scenario: Scenario, val aspect: Aspect, val place: String)

/** One call of a twin. It collects what was observed, and the witnesses of its hold. */
class Call(val application: Application, val twin: Twin, val scenario: Scenario, earlier: Call?) {
    val id = IDS.incrementAndGet().toString()
    val lock = "work/$id"
    val cacheKey: String = if (scenario == Scenario.CACHED) earlier!!.cacheKey else id
    val note = if (scenario == Scenario.REJECTED) "invalid" else "valid"
    val user = TestingAuthenticationToken("ann", "", if (scenario == Scenario.REJECTED) "ROLE_GUEST" else "ROLE_USER")
    val times = if (scenario == Scenario.CALLED_TWICE) 2 else 1

    /** Completes with the value or the exception that the caller gets. */
    val outcome = CompletableFuture<Any?>()

    /** The attempts and the tasks of `@Async` that have not ended. */
    val working = AtomicInteger()
    val attempts = AtomicInteger()

    /** Completes when the work that is to be cancelled has stopped to wait for [resumption]. */
    val paused = CompletableFuture<Boolean>()
    val resumption = CompletableFuture<Boolean>()
    val facts: MutableMap<Fact, String> = ConcurrentHashMap()

    /** What the locked twin has done against the promises of a lock. */
    val violations: MutableList<String> = CopyOnWriteArrayList()

    private val witnesses = ConcurrentHashMap<Witness, String>()
    private val invocations = AtomicInteger()
    private val evaluations = AtomicInteger()

    /** Called by the expression in the lock's name. */
    fun evaluateName(id: String) = "work/$id".also { evaluations.incrementAndGet() }

    /** Called by the method itself. */
    fun work(): Work {
        look("method ${invocations.incrementAndGet()}")
        witness("the method")
        return Work(this)
    }

    fun witness(of: String) = Witness(application.other, null, lock).also {
        witnesses[it] = of
        it.start(null)
    }

    /** Notes an observation. Several different ones at the same place are all kept. */
    fun observe(aspect: Aspect, place: String, value: Any?) {
        val text = describe(value ?: return)
        facts.merge(Fact(scenario, aspect, place), text) { old, new -> if (old == new) old else "$old, $new" }
    }

    /** Notes what the present thread shows to the application. */
    fun look(place: String) {
        observe(Aspect.THREAD_LOCAL, "$place: user", SecurityContextHolder.getContext().authentication?.name)
        observe(Aspect.THREAD_LOCAL, "$place: tenant", TENANT.get())
        observe(Aspect.THREAD_LOCAL, "$place: MDC", MDC.get(TRACE))
        observe(Aspect.THREAD_LOCAL, "$place: request", RequestContextHolder.getRequestAttributes()?.let { "present" })
        // Where Micrometer has cleared the observation, it leaves one with this name.
        val observation = application.observations.currentObservation?.context?.name?.takeIf { it != "null" }
        observe(Aspect.THREAD_LOCAL, "$place: observation", observation)
        observe(Aspect.EVENT_LOOP, place, Schedulers.isInNonBlockingThread())
    }

    /** Runs an action on this thread as a filter or a task decorator would. */
    fun <T> asUser(action: () -> T): T {
        SecurityContextHolder.getContext().authentication = user
        TENANT.set("north")
        MDC.put(TRACE, "7")
        try {
            return action()
        } finally {
            SecurityContextHolder.clearContext()
            TENANT.remove()
            MDC.clear()
        }
    }

    val isFree get() = application.other.lock(lock).inspect().isFree

    /** Waits until all is over, and notes the totals. */
    fun finish() {
        observe(Aspect.RESULT, "", if (within(PATIENCE) { outcome.isDone }) outcome.join() else "no end")
        if (!within(PATIENCE) { working.get() == 0 && application.database.isIdle(this) }) {
            violations += "The work or its transaction has not ended."
        }
        if (!within(PATIENCE) { isFree }) {
            violations += "The lock is still held after the call."
        }
        witnesses.filterKeys { it.unlocked.isNotEmpty() }.forEach { (witness, of) ->
            violations += "Work ran outside of the hold. work='$of' points=${witness.unlocked}"
        }
        observe(Aspect.COUNT, "method", invocations)
        observe(Aspect.COUNT, "attempts", attempts)
        observe(Aspect.NAME, "", maxOf(0, evaluations.get() - maxOf(times, attempts.get())))
        observe(Aspect.COMMITTED, "", application.database.takeWrites(id))
    }

    /** A message would name the twin's class. */
    private fun describe(value: Any): String = when (value) {
        is CompletionException -> describe(value.cause!!)
        is Throwable -> value.javaClass.simpleName
        else -> value.toString()
    }

    companion object {
        const val TRACE = "trace"
        val TENANT = ThreadLocal<String?>()

        /** How long a call may take. It is used up only by a fault. */
        val PATIENCE: Duration = Duration.ofMillis(java.lang.Long.getLong("differential.patienceMillis", 60_000))
        private val IDS = AtomicInteger()

        /** The call that is under way. There is one at a time, so no context that is under test has to carry it. */
        @Volatile
        lateinit var current: Call

        /** Returns whether a condition became true in time. */
        fun within(limit: Duration, condition: () -> Boolean): Boolean {
            val begin = System.nanoTime()
            while (!condition()) {
                if (System.nanoTime() - begin > limit.toNanos()) {
                    return false
                }
                LockSupport.parkNanos(1_000_000)
            }
            return true
        }
    }
}
