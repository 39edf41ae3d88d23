package io.locker.kotlin.differential

import java.lang.System.Logger.Level

/** A fact that differs between the twins. A value is null if that twin showed nothing there. */
data class Difference(val fact: Fact, val plain: String?, val locked: String?) {
    override fun toString() = "${fact.scenario} ${fact.aspect} '${fact.place}' plain=$plain locked=$locked"
}

/** Takes both twins of a combination through all their scenarios. */
class Comparison(private val application: Application, private val combination: Combination) {
    private val plainCalls = calls(Twin(combination, isLocked = false))
    private val lockedCalls by lazy { calls(Twin(combination, isLocked = true)) }

    /** The ordinary call without a lock. */
    val control = plainCalls.first()

    val violations get() = lockedCalls.flatMap { call -> call.violations.map { "${call.scenario} $it" } }

    /** The differences. Of a call that the twins end differently, the consequences are left out. */
    val differences
        get() = plainCalls.zip(lockedCalls).flatMap { (plain, locked) ->
            val all = (plain.facts.keys + locked.facts.keys)
                .map { Difference(it, plain.facts[it], locked.facts[it]) }
                .filter { it.plain != it.locked && (it.fact.aspect != Aspect.EVENT_LOOP || it.locked == "true") }
                .sortedWith(compareBy({ it.fact.aspect }, { it.fact.place }))
            all.filter { it.fact.aspect == Aspect.RESULT }.ifEmpty { all }
        }

    /** The differences that the manual does not list. */
    val surprises get() = differences.filter { Exemption.entries.none { row -> row.covers(combination, it) } }

    private fun calls(twin: Twin) = buildList<Call> {
        Scenario.entries
            .filter { it.appliesTo(combination) && Exemption.entries.none { row -> row.rulesOut(combination, it) } }
            .forEach { add(Call(application, twin, it, lastOrNull()).also(::perform)) }
    }

    private fun perform(call: Call) {
        Call.current = call
        val stack = application.context.getBean(Stack::class.java)
        val caller = application.threads.submit {
            try {
                call.asUser { stack.perform(call, Target(call, application.beanOf(call.twin))) }
            } catch (failure: Throwable) {
                System.getLogger(javaClass.name).log(Level.DEBUG, "$combination ${call.scenario}", failure)
                call.outcome.complete(failure)
            }
        }
        Call.within(Call.PATIENCE) { caller.isDone }
        call.finish()
    }
}
