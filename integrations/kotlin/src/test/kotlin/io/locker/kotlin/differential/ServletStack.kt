package io.locker.kotlin.differential

import jakarta.servlet.Filter
import jakarta.servlet.ServletRequest
import jakarta.servlet.http.HttpServletRequest
import jakarta.servlet.http.HttpServletRequestWrapper
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.runBlocking
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.apache.kafka.clients.consumer.MockConsumer
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Import
import org.springframework.core.MethodParameter
import org.springframework.http.MediaType
import org.springframework.http.ResponseEntity
import org.springframework.http.converter.HttpMessageConverter
import org.springframework.http.server.ServerHttpRequest
import org.springframework.http.server.ServerHttpResponse
import org.springframework.http.server.ServletServerHttpRequest
import org.springframework.kafka.annotation.EnableKafka
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory
import org.springframework.kafka.config.KafkaListenerEndpointRegistry
import org.springframework.kafka.core.DefaultKafkaConsumerFactory
import org.springframework.kafka.listener.KafkaListenerErrorHandler
import org.springframework.kafka.listener.adapter.RecordMessagingMessageListenerAdapter
import org.springframework.kafka.support.Acknowledgment
import org.springframework.mock.web.MockHttpServletRequest
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.SchedulingConfigurer
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders.asyncDispatch
import org.springframework.test.web.servlet.setup.DefaultMockMvcBuilder
import org.springframework.test.web.servlet.setup.MockMvcBuilders.webAppContextSetup
import org.springframework.transaction.support.TransactionTemplate
import org.springframework.web.ErrorResponse
import org.springframework.web.bind.annotation.ExceptionHandler
import org.springframework.web.bind.annotation.ModelAttribute
import org.springframework.web.bind.annotation.RestControllerAdvice
import org.springframework.web.context.WebApplicationContext
import org.springframework.web.servlet.config.annotation.EnableWebMvc
import org.springframework.web.servlet.mvc.method.RequestMappingInfo
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono

/** Callers that have a thread, which carries the user, the tenant and the MDC. */
@EnableWebMvc
@EnableKafka
@EnableScheduling
@EnableMethodSecurity(proxyTargetClass = true)
@Import(ServletStack.Advice::class)
class ServletStack(private val application: Application) : Stack {
    private val context = application.context
    private val listeners = HashMap<Class<*>, RecordMessagingMessageListenerAdapter<String, String>>()
    private val mvc by lazy {
        val filter = Filter { request, response, chain -> chain.doFilter(FiltersRequest(request), response) }
        webAppContextSetup(context as WebApplicationContext).addFilters<DefaultMockMvcBuilder>(filter).build()
    }

    private class FiltersRequest(request: ServletRequest) : HttpServletRequestWrapper(request as HttpServletRequest)

    override fun perform(call: Call, target: Target) {
        when (call.twin.combination.caller) {
            Caller.BEAN -> call.outcome.complete(resultOf(call, target))
            Caller.JDBC_TRANSACTION -> call.outcome.complete(inTransaction(call, target))
            Caller.MVC -> call.outcome.complete(post(call, target))
            Caller.LISTENER -> deliver(call, target)
            else -> {
                Call.within(Call.PATIENCE) { call.outcome.isDone }
                context.beanFactory.destroyBean(target.bean)
            }
        }
    }

    private fun resultOf(call: Call, target: Target): Any? {
        if (call.twin.combination.style.isKotlin) {
            return runBlocking(target.elements) { target.await() }
        }
        return when (val result = target.invoke()) {
            is CompletableFuture<*> -> result.join()
            is Mono<*> -> result.contextWrite { it.put(Application.TENANT_KEY, "north") }.block()
            is Flux<*> -> result.contextWrite { it.put(Application.TENANT_KEY, "north") }.collectList().block()
            else -> result
        }
    }

    private fun inTransaction(call: Call, target: Target) =
        TransactionTemplate(application.database.jdbcTransactions).execute { status ->
            List(call.times) { resultOf(call, target) }.also {
                if (call.scenario == Scenario.CALLER_ROLLS_BACK) status.setRollbackOnly()
            }
        }

    private fun post(call: Call, target: Target): String {
        val mappings = context.getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping::class.java)
        val path = RequestMappingInfo.paths("/${call.id}/{id}").options(mappings.builderConfiguration).build()
        mappings.registerMapping(path, target.bean, target.method)
        try {
            var result = mvc.perform { servlets ->
                MockHttpServletRequest(servlets, "POST", "/${call.id}/${call.id}").apply {
                    isAsyncSupported = true
                    contentType = MediaType.TEXT_PLAIN_VALUE
                    setContent(call.note.toByteArray())
                }
            }.andReturn()
            if (result.request.isAsyncStarted) {
                result.getAsyncResult(Call.PATIENCE.toMillis())
                result = mvc.perform(asyncDispatch(result)).andReturn()
            }
            return "${result.response.status} ${result.response.contentAsString}"
        } finally {
            mappings.unregisterMapping(path)
        }
    }

    /** Hands a record to the listener as its container would. The container is never started. */
    private fun deliver(call: Call, target: Target) {
        val listener = listeners.getOrPut(target.bean.javaClass) {
            val registry = context.getBean(KafkaListenerEndpointRegistry::class.java)
            val container = registry.unregisterListenerContainer(registry.listenerContainerIds.single())!!
            @Suppress("UNCHECKED_CAST")
            container.containerProperties.messageListener as RecordMessagingMessageListenerAdapter<String, String>
        }
        val acknowledgment = Acknowledgment { call.outcome.complete("acknowledged") }
        val record = ConsumerRecord("work", 0, 0, call.id, call.note)
        listener.onMessage(record, acknowledgment, MockConsumer<String, String>("earliest"))
        if (!listener.isAsyncReplies) {
            acknowledgment.acknowledge()
        }
    }

    @Bean
    fun kafkaListenerContainerFactory(registry: KafkaListenerEndpointRegistry) =
        ConcurrentKafkaListenerContainerFactory<String, String>().apply {
            registry.setAlwaysStartAfterRefresh(false)
            setAutoStartup(false)
            setConsumerFactory(DefaultKafkaConsumerFactory<String, String>(emptyMap<String, Any>()))
        }

    @Bean
    fun listenerErrors() = KafkaListenerErrorHandler { _, failure -> Call.current.outcome.complete(failure.cause) }

    @Bean
    fun taskScheduler() = ThreadPoolTaskScheduler().apply {
        poolSize = 4
        setErrorHandler {}
        setTaskDecorator { task -> Runnable { Call.current.asUser(task::run) } }
    }

    @Bean
    fun observedScheduling() = SchedulingConfigurer { it.observationRegistry = application.observations }

    /** Notes the request that each kind of advice gets. */
    @RestControllerAdvice
    class Advice : ResponseBodyAdvice<Any> {
        @ModelAttribute
        fun prepare(request: HttpServletRequest) = note("model", request)

        @ExceptionHandler
        fun handle(failure: Exception, request: HttpServletRequest): ResponseEntity<String> {
            note("exception", request)
            val status = (failure as? ErrorResponse)?.statusCode?.value() ?: 500
            return ResponseEntity.status(status).body(failure.javaClass.simpleName)
        }

        override fun supports(result: MethodParameter, converter: Class<out HttpMessageConverter<*>>) = true

        override fun beforeBodyWrite(
            body: Any?,
            result: MethodParameter,
            type: MediaType,
            converter: Class<out HttpMessageConverter<*>>,
            request: ServerHttpRequest,
            response: ServerHttpResponse,
        ) = body.also { note("body", (request as ServletServerHttpRequest).servletRequest) }

        private fun note(advice: String, request: HttpServletRequest) =
            Call.current.observe(Aspect.ADVICE, "request for $advice", request.javaClass.simpleName)
    }
}
