package io.locker.spring.listener;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Stands between the registrar of one library's listeners and the registry that creates their containers. The three
 * libraries have the same design but no common types, so all are addressed by the names of their properties.
 */
final class RegistrarHook {
    private static final List<Library> LIBRARIES = List.of(
            new Library(
                    "org.springframework.kafka.annotation.KafkaListenerConfigurer",
                    "org.springframework.kafka.config.internalKafkaListenerEndpointRegistry"),
            new Library(
                    "org.springframework.amqp.rabbit.annotation.RabbitListenerConfigurer",
                    "org.springframework.amqp.rabbit.config.internalRabbitListenerEndpointRegistry"),
            new Library(
                    "org.springframework.jms.annotation.JmsListenerConfigurer",
                    "org.springframework.jms.config.internalJmsListenerEndpointRegistry"));
    private static final String REGISTRY = "endpointRegistry";

    private final ConfigurableListableBeanFactory beans;
    private final String defaultRegistry;
    private final LockedEndpoints endpoints;

    @GuardedBy("this")
    private @Nullable Object untouchedRegistrar;

    @GuardedBy("this")
    private boolean required;

    private record Library(String configurer, String defaultRegistry) {}

    private RegistrarHook(ConfigurableListableBeanFactory beans, String defaultRegistry, LockedEndpoints endpoints) {
        this.beans = beans;
        this.defaultRegistry = defaultRegistry;
        this.endpoints = endpoints;
    }

    /** Adds a configurer for each library. As a mere singleton, it is called after those of the application. */
    static List<RegistrarHook> registerAll(ConfigurableListableBeanFactory beans, LockedEndpoints endpoints) {
        ClassLoader loader = beans.getBeanClassLoader();
        List<RegistrarHook> hooks = new ArrayList<>();
        for (Library library : LIBRARIES) {
            if (ClassUtils.isPresent(library.configurer(), loader)) {
                Class<?> type = ClassUtils.resolveClassName(library.configurer(), loader);
                RegistrarHook hook = new RegistrarHook(beans, library.defaultRegistry(), endpoints);
                beans.registerSingleton(
                        "locker" + type.getSimpleName(),
                        new ProxyFactory(type, (MethodInterceptor) hook::configure).getProxy(loader));
                hooks.add(hook);
            }
        }
        return hooks;
    }

    /** Notes that a bean needs this hook. Such a bean may be created before or after the configurers are called. */
    void require() {
        synchronized (this) {
            required = true;
        }
        installIfDue();
    }

    private @Nullable Object configure(MethodInvocation call) {
        if (call.getMethod().getName().equals("toString")) {
            return "Locker's configurer of listeners";
        }
        synchronized (this) {
            untouchedRegistrar = call.getArguments()[0];
        }
        installIfDue();
        return null;
    }

    private synchronized @Nullable Object takeRegistrarIfRequired() {
        Object registrar = required ? untouchedRegistrar : null;
        if (required) {
            untouchedRegistrar = null;
        }
        return registrar;
    }

    private void installIfDue() {
        Object due = takeRegistrarIfRequired();
        if (due == null) {
            return;
        }
        BeanWrapper registrar = PropertyAccessorFactory.forBeanPropertyAccess(due);
        Object registry = Objects.requireNonNullElseGet(
                registrar.getPropertyValue(REGISTRY), () -> beans.getBean(defaultRegistry));
        ProxyFactory proxy = new ProxyFactory(registry);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> intercept(call, registry));
        registrar.setPropertyValue(REGISTRY, proxy.getProxy(beans.getBeanClassLoader()));
    }

    private @Nullable Object intercept(MethodInvocation call, Object registry) throws Throwable {
        if (!call.getMethod().getName().equals("registerListenerContainer")) {
            return call.proceed();
        }
        Runnable checkContainer = endpoints.prepare(call.getArguments()[0], registry);
        Object result = call.proceed();
        checkContainer.run();
        return result;
    }
}
