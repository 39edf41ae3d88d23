package io.locker.spring.boot;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import io.locker.spring.listener.ListenerPostProcessor;
import io.locker.spring.wiring.LockedPostProcessor;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.SyncHandlerMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.ArgumentResolverConfigurer;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Keeps Spring from binding a request or a message to the parameters that {@link Locked} fills in. */
@Configuration(proxyBeanMethods = false)
final class HoldParameters {

    private static boolean isFilledIn(MethodParameter parameter) {
        return (parameter.getParameterType() == Hold.class || parameter.getParameterType() == FencingToken.class)
                && parameter.hasMethodAnnotation(Locked.class);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.servlet.config.annotation.WebMvcConfigurer")
    static final class Mvc {
        @Bean
        WebMvcConfigurer lockerMvcHoldParameters() {
            return new MvcResolver();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.config.WebFluxConfigurer")
    static final class WebFlux {
        @Bean
        WebFluxConfigurer lockerWebFluxHoldParameters() {
            return new WebFluxResolver();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = ListenerPostProcessor.MESSAGE_MAPPING)
    static final class Listeners {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static ListenerPostProcessor lockerListenerPostProcessor(ConfigurableListableBeanFactory beans) {
            return new ListenerPostProcessor(
                    beans,
                    (method, beanClass) ->
                            beans.getBeansOfType(LockedPostProcessor.class, false, false).values().stream()
                                    .findFirst()
                                    .map(advice -> advice.lockedMethod(method, beanClass)));
        }

        Listeners() {}
    }

    static final class MvcResolver implements WebMvcConfigurer, HandlerMethodArgumentResolver {
        @Override
        public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
            resolvers.add(0, this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return isFilledIn(parameter);
        }

        @Override
        public @Nullable Object resolveArgument(
                MethodParameter parameter,
                @Nullable ModelAndViewContainer container,
                NativeWebRequest request,
                @Nullable WebDataBinderFactory binders) {
            return null;
        }
    }

    static final class WebFluxResolver implements WebFluxConfigurer, SyncHandlerMethodArgumentResolver {
        @Override
        public void configureArgumentResolvers(ArgumentResolverConfigurer resolvers) {
            resolvers.addCustomResolver(this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return isFilledIn(parameter);
        }

        @Override
        public @Nullable Object resolveArgumentValue(
                MethodParameter parameter, BindingContext context, ServerWebExchange exchange) {
            return null;
        }
    }
}
