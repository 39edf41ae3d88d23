package io.locker.kotlin.differential

import io.locker.Locker
import io.locker.spring.boot.LockerAutoConfiguration
import io.micrometer.context.ContextRegistry
import io.micrometer.observation.ObservationRegistry
import java.util.UUID
import java.util.concurrent.ExecutorService
import java.util.concurrent.Executors
import java.util.function.Consumer
import java.util.function.Supplier
import org.slf4j.MDC
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader
import org.springframework.context.support.GenericApplicationContext
import org.springframework.core.env.MapPropertySource
import org.springframework.mock.web.MockServletContext
import org.springframework.util.ClassUtils
import org.springframework.web.context.support.GenericWebApplicationContext
import reactor.core.publisher.Hooks

/** What one application cannot have both ways. */
data class Setup(val isReactive: Boolean, val propagates: Boolean)

/** An application with all neighbours enabled. It gets the beans of the twins while it runs. */
class Application(val setup: Setup, val database: Database) : AutoCloseable {
    private val address = "memory:${UUID.randomUUID()}"
    private val classes = HashMap<ClassCopy, Class<*>>()
    private val beans = HashMap<ClassCopy, Any>()

    /** The client of the witnesses. */
    val other: Locker = Locker.open(address)
    val threads: ExecutorService = Executors.newCachedThreadPool()
    val observations: ObservationRegistry = ObservationRegistry.create()
    val context = if (setup.isReactive) reactiveContext() else GenericWebApplicationContext(MockServletContext())

    /** For the expressions in annotations. */
    val call get() = Call.current

    init {
        if (setup.propagates) {
            ContextRegistry.getInstance()
                .registerThreadLocalAccessor(TENANT_KEY, Call.TENANT)
                .registerThreadLocalAccessor<String>(
                    Call.TRACE,
                    Supplier { MDC.get(Call.TRACE) },
                    Consumer { MDC.put(Call.TRACE, it) },
                    Runnable { MDC.remove(Call.TRACE) },
                )
            Hooks.enableAutomaticContextPropagation()
        }
        context.environment.propertySources.addFirst(MapPropertySource("test", mapOf("locker.at" to address)))
        context.beanFactory.registerSingleton("application", this)
        AnnotatedBeanDefinitionReader(context).register(
            Neighbours::class.java,
            ClassCopy(RetryConfiguration::class, listOf(Twin.ENABLE_RETRY)).define(),
            if (setup.isReactive) ReactiveStack::class.java else ServletStack::class.java,
            LockerAutoConfiguration::class.java,
        )
        context.refresh()
    }

    /** Returns the bean of a twin. A job gets a new one, which the scheduler calls at once. */
    fun beanOf(twin: Twin): Any {
        val create = { context.beanFactory.createBean(classes.getOrPut(twin.source, twin.source::define)) }
        return if (twin.combination.caller == Caller.JOB) create() else beans.getOrPut(twin.source, create)
    }

    override fun close() {
        try {
            context.close()
        } finally {
            Hooks.disableAutomaticContextPropagation()
            listOf(TENANT_KEY, Call.TRACE).forEach { ContextRegistry.getInstance().removeThreadLocalAccessor(it) }
            threads.shutdownNow()
            other.close()
        }
    }

    /** Spring Boot 4 has moved this class. */
    private fun reactiveContext() = listOf("reactive.context", "context.reactive")
        .map { "org.springframework.boot.web.$it.GenericReactiveWebApplicationContext" }
        .first { ClassUtils.isPresent(it, null) }
        .let { Class.forName(it).getConstructor().newInstance() as GenericApplicationContext }

    companion object {
        const val TENANT_KEY = "tenant"
    }
}

/** The template of the class that enables whichever retry this Spring has. */
class RetryConfiguration
