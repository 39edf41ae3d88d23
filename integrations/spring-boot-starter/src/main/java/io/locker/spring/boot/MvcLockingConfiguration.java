package io.locker.spring.boot;

import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.spring.wiring.LockingHandlerAdapter;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Lets the handlers of Spring MVC lock before binding. A dispatcher drops its default adapters if it finds any adapter
 * bean, so this one is added only beside another. Spring Boot configures MVC before libraries of the default order.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = {"jakarta.servlet.Servlet", "org.springframework.web.servlet.HandlerAdapter"})
@ConditionalOnBean(type = "org.springframework.web.servlet.HandlerAdapter")
final class MvcLockingConfiguration {
    @Bean
    LockingHandlerAdapter lockerHandlerAdapter(LockedPostProcessor advice, ApplicationContext context) {
        return new LockingHandlerAdapter(advice, context);
    }
}
