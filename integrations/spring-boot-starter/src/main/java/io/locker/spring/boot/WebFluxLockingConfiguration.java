package io.locker.spring.boot;

import io.locker.spring.reactive.UnwrittenResponses;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Tells the responses of functional handlers when their request has been answered. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.web.reactive.function.server.ServerResponse")
final class WebFluxLockingConfiguration {
    @Bean
    UnwrittenResponses.Filter lockerWebFilter() {
        return new UnwrittenResponses.Filter();
    }
}
