package io.locker.kotlin.differential

import java.lang.invoke.MethodHandles
import java.lang.reflect.Method
import kotlin.coroutines.intrinsics.suspendCoroutineUninterceptedOrReturn
import kotlinx.coroutines.CoroutineName
import kotlinx.coroutines.asContextElement
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.slf4j.MDCContext
import org.springframework.util.ClassUtils

/** The configuration and the callers of one kind of application. */
interface Stack {
    /** Makes a call on a thread of its own, and sees to it that the call's outcome completes. */
    fun perform(call: Call, target: Target)
}

/** The method of a twin's bean, as another bean calls it. */
class Target(private val call: Call, val bean: Any) {
    val method: Method = ClassUtils.getUserClass(bean).declaredMethods.first { it.name == call.twin.source.method }

    /** What a caller gives its coroutine. */
    val elements =
        CoroutineName("caller") + Call.TENANT.asContextElement("north") + MDCContext(mapOf(Call.TRACE to "7"))

    /** Calls a method that does not suspend. */
    fun invoke(): Any? = try {
        invokeWith(emptyList())
    } catch (failure: RuntimeException) {
        call.observe(Aspect.THROWN, "", failure)
        throw failure
    }

    /** Calls a function of Kotlin, and collects its flow. */
    suspend fun await(): Any? {
        val suspends = call.twin.combination.style.suspends
        val result = if (suspends) suspendCoroutineUninterceptedOrReturn<Any?> { invokeWith(listOf(it)) } else invoke()
        return if (result is Flow<*>) result.toList() else result
    }

    private fun invokeWith(continuation: List<Any>): Any? =
        MethodHandles.lookup().unreflect(method).invokeWithArguments(listOf(bean, call.id, call.note) + continuation)
}
