package io.locker.spring.boot;

import io.locker.spring.reactive.UnwrittenResponses;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;

/** Tells the responses of functional handlers when their request has been answered. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.web.reactive.function.server.ServerResponse")
final class WebFluxLockingConfiguration {
    /** An application that injects its only filter by type must still get that one. */
    @Bean
    @Fallback
    UnwrittenResponses.Filter lockerWebFilter() {
        return new UnwrittenResponses.Filter();
    }
}
