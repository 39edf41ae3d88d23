package io.locker.kotlin.differential

import io.github.resilience4j.retry.RetryConfig
import io.github.resilience4j.retry.RetryRegistry
import io.github.resilience4j.spring6.fallback.FallbackDecorators
import io.github.resilience4j.spring6.fallback.FallbackExecutor
import io.github.resilience4j.spring6.retry.configure.ReactorRetryAspectExt
import io.github.resilience4j.spring6.retry.configure.RetryAspect
import io.github.resilience4j.spring6.retry.configure.RetryConfigurationProperties
import io.github.resilience4j.spring6.spelresolver.SpelResolver
import io.micrometer.observation.Observation
import io.micrometer.observation.ObservationHandler
import io.micrometer.observation.ObservationRegistry
import io.micrometer.observation.aop.ObservedAspect
import java.time.Duration
import java.util.concurrent.Executor
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator
import org.springframework.cache.annotation.EnableCaching
import org.springframework.cache.concurrent.ConcurrentMapCacheManager
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.EnableAspectJAutoProxy
import org.springframework.scheduling.annotation.EnableAsync
import org.springframework.scheduling.support.ScheduledTaskObservationContext
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor

/** The advice of both stacks. As in Spring Boot, a cache stands outside a transaction. */
@EnableAspectJAutoProxy(proxyTargetClass = true)
@EnableCaching
@EnableTransactionManagement
@EnableAsync(proxyTargetClass = true)
class Neighbours(private val application: Application) {
    @Bean
    fun jdbc() = application.database.jdbcTransactions

    @Bean
    fun r2dbc() = application.database.r2dbcTransactions

    @Bean
    fun caches() = ConcurrentMapCacheManager()

    @Bean
    fun taskExecutor() = Executor { task ->
        val working = Call.current.working.apply { incrementAndGet() }
        application.threads.execute {
            try {
                task.run()
            } finally {
                working.decrementAndGet()
            }
        }
    }

    @Bean
    fun resilience4j(): RetryAspect {
        val retries = RetryRegistry.of(RetryConfig.custom<Any>().waitDuration(Duration.ofMillis(1)).build())
        val literal = SpelResolver { _, _, text -> text }
        val fallbacks = FallbackExecutor(literal, FallbackDecorators(emptyList()))
        val reactor = listOf(ReactorRetryAspectExt())
        return RetryAspect(RetryConfigurationProperties(), retries, reactor, fallbacks, literal, null)
    }

    @Bean
    fun observations() = application.observations.apply { observationConfig().observationHandler(Ends()) }

    @Bean
    fun observed(observations: ObservationRegistry) = ObservedAspect(observations)

    /** Notes how the method's observation ends. That of a scheduled task is the outcome of a job. */
    private class Ends : ObservationHandler<Observation.Context> {
        override fun supportsContext(context: Observation.Context) = true

        override fun onStart(context: Observation.Context) {
            if (context.name == Twin.OBSERVATION || context is ScheduledTaskObservationContext) {
                context.put(Call::class.java, Call.current.apply { working.incrementAndGet() })
            }
        }

        override fun onStop(context: Observation.Context) {
            val call = context.get<Call>(Call::class.java) ?: return
            if (context is ScheduledTaskObservationContext) {
                call.outcome.complete(context.error ?: "done")
            } else {
                call.observe(Aspect.ADVICE, "observation", context.error ?: "done")
            }
            call.working.decrementAndGet()
        }
    }

    companion object {
        @Bean
        @JvmStatic
        fun validation() = MethodValidationPostProcessor().apply {
            isProxyTargetClass = true
            // Spring's factory names the parameters of a suspending function.
            val validator = LocalValidatorFactoryBean()
            validator.setMessageInterpolator(ParameterMessageInterpolator())
            setValidator(validator.apply { afterPropertiesSet() })
        }
    }
}
