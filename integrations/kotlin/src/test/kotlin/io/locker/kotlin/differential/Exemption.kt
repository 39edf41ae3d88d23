package io.locker.kotlin.differential

/**
 * A row of the manual's table "What the lock changes", and the differences that it allows. No row allows work outside
 * of the hold, or an attempt without its guard.
 *
 * @property row the text of the first column
 * @property example a combination that needs the row, or null if the row has tests of its own
 */
enum class Exemption(val row: String, val example: String?) {
    CALLED_AT_SUBSCRIPTION("returns a `Mono`, a `Flux` or a `Flow`", "MONO VALIDATION NO_TRANSACTION REACTIVE_BEAN") {
        override fun Combination.allows(it: Difference) = style.isReactive && !style.suspends && when (it.fact.aspect) {
            Aspect.THROWN -> it.locked == null
            // Spring calls a scheduled method at the start, to get its publisher.
            Aspect.RESULT -> caller == Caller.JOB && it.plain == "BeanCreationException"
            Aspect.THREAD_LOCAL -> it.isInMethod && it.plain == null
            // The retry of Spring 7 subscribes again. The number of attempts must be the same.
            Aspect.COUNT -> it.isInMethod && neighbour == Neighbour.RETRY && Twin.HAS_RESILIENCE && it.plain == "1"
            else -> false
        }
    },
    LEAVES_THE_THREAD("is reactive", "MONO SECURITY NO_TRANSACTION BEAN") {
        override fun Combination.allows(it: Difference) = when (style) {
            Style.MONO, Style.FLUX -> caller == Caller.BEAN && neighbour != Neighbour.PROPAGATION &&
                (it.isLostThreadLocal || it.locked == "AuthenticationCredentialsNotFoundException")
            // The retry of Spring 7 stands outside the lock, and collects the flow without a dispatcher.
            Style.FLOW -> neighbour == Neighbour.RETRY && Twin.HAS_RESILIENCE && it.isLostThreadLocal
            else -> false
        }
    },
    SEES_THE_CONTEXT(
        "is reactive, and automatic context propagation is on",
        "MONO PROPAGATION NO_TRANSACTION LISTENER",
    ) {
        override fun Combination.allows(it: Difference) =
            style.isReactive && neighbour == Neighbour.PROPAGATION && it.isLostThreadLocal &&
                (caller == Caller.LISTENER || caller == Caller.JOB || (caller == Caller.MVC && style == Style.FLOW))
    },
    STARTS_AFTER_THE_GUARD("is reactive, and has `guard = true`", "MONO OBSERVED GUARDED REACTIVE_BEAN") {
        override fun Combination.allows(it: Difference) =
            style.isReactive && !style.suspends && transaction == Transaction.GUARDED && it.isLostThreadLocal
    },
    KEEPS_THE_CONTEXT("returns a `Flow`", "SUSPEND_FLOW ALONE TRANSACTIONAL REACTIVE_BEAN") {
        override fun Combination.allows(it: Difference) = style.isKotlin && style.isStream && when (it.fact.aspect) {
            Aspect.CONTEXT -> it.plain == null || (style.suspends && it.plain == "Unconfined")
            // Reactor's propagation does not reach the threads of a dispatcher.
            Aspect.THREAD_LOCAL ->
                it.plain == null || (style.suspends && neighbour == Neighbour.PROPAGATION && caller.isReactive)
            else -> false
        }
    },
    WAITS_FOR_ITS_GUARD(
        "has `guard = true`, and begins a new transaction inside a guarded transaction of the same lock",
        null,
    ) {
        override fun Combination.neverEnds(scenario: Scenario) =
            scenario == Scenario.FAILING && "$this" == "FUTURE RESILIENCE4J GUARDED JDBC_TRANSACTION"
    },
    LOCKS_BEFORE_BINDING(
        "is a handler that [locks before binding](#handlers-of-spring-mvc)",
        "BLOCKING ALONE NO_TRANSACTION MVC",
    ) {
        override fun Combination.allows(it: Difference) =
            caller == Caller.MVC && !style.isReactive && it.fact.aspect == Aspect.NAME && it.locked == "1"
    },

    /** See `LockedJpaDifferentialTest`. */
    CHECKS_ENTITIES("uses a JPA entity that was loaded before the lock was taken", null),

    /** See `CallersTransactionTest`. */
    OLDER_SNAPSHOT("would take its lock inside a caller's transaction of MongoDB, or one with `REPEATABLE READ`", null),

    /** See `LockedMisuseTest`. */
    IS_REFUSED("has the annotation where it [cannot work](#limits)", null),
    ;

    protected open fun Combination.allows(it: Difference) = false

    protected open fun Combination.neverEnds(scenario: Scenario) = false

    fun covers(combination: Combination, difference: Difference) = combination.allows(difference)

    /** Returns whether a scenario cannot be run. */
    fun rulesOut(combination: Combination, scenario: Scenario) = combination.neverEnds(scenario)
}

private val Difference.isInMethod get() = fact.place.startsWith("method")
private val Difference.isLostThreadLocal get() = fact.aspect == Aspect.THREAD_LOCAL && locked == null
