package io.locker.spring.listener;

import io.locker.spring.Locked;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Watches for beans with a {@link Locked} listener. From the first one on, it passes the endpoints of all listeners
 * through {@link LockedEndpoints}. In an application without such a bean, it changes nothing.
 */
public final class ListenerPostProcessor implements BeanPostProcessor {
    /** Marks the listener annotations of all three libraries. */
    public static final String MESSAGE_MAPPING = "org.springframework.messaging.handler.annotation.MessageMapping";

    private final List<RegistrarHook> hooks;

    /** Creates the post-processor for the libraries that the application has. */
    public ListenerPostProcessor(ConfigurableListableBeanFactory beans, Environment environment) {
        LockedEndpoints endpoints = new LockedEndpoints(environment);
        hooks = NativeDetector.inNativeImage() ? List.of() : RegistrarHook.registerAll(beans, endpoints);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (!hooks.isEmpty() && AnnotationUtils.isCandidateClass(type, Locked.class) && hasLockedListener(type)) {
            hooks.forEach(RegistrarHook::require);
        }
        return bean;
    }

    private static boolean hasLockedListener(Class<?> type) {
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .anyMatch(ListenerPostProcessor::isLockedListener);
    }

    private static boolean isLockedListener(Method method) {
        MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        return annotations.isPresent(Locked.class)
                && (annotations.isPresent(MESSAGE_MAPPING) || ListenerFacade.isNeededBy(method));
    }
}
