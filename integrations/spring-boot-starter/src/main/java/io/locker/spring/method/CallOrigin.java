package io.locker.spring.method;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;

/** Tells whether a method is called for a message or a web request. Spring Web may be missing. */
public final class CallOrigin {
    private static final boolean HAS_SERVLETS = Stream.of(
                    "org.springframework.web.context.request.RequestContextHolder", "jakarta.servlet.Servlet")
            .allMatch(name -> ClassUtils.isPresent(name, CallOrigin.class.getClassLoader()));

    /** The annotations and interfaces of the listeners of RabbitMQ and JMS. */
    private static final Pattern QUEUE_LISTENER = Pattern.compile(
            "(org\\.springframework\\.(amqp|rabbit|jms)|jakarta\\.jms)\\.(\\w+\\.)*(\\w*Listener|RabbitHandler)");

    private final boolean handler;
    private final boolean queueListener;
    private final boolean listener;

    CallOrigin(Method method, Class<?> beanClass) {
        MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        // The interface of an HTTP client has the same annotations as a handler.
        handler = (annotations.isPresent("org.springframework.web.bind.annotation.RequestMapping")
                        || annotations.isPresent("org.springframework.web.service.annotation.HttpExchange"))
                && (!Proxy.isProxyClass(beanClass) || AnnotatedElementUtils.hasAnnotation(beanClass, Controller.class));
        // The listener annotations of Kafka, RabbitMQ and JMS all carry this one.
        listener = annotations.isPresent("org.springframework.messaging.handler.annotation.MessageMapping");
        queueListener = Stream.concat(
                        annotations.stream().map(MergedAnnotation::getType),
                        method.getName().matches("on(Stream|Amqp)?Message(Batch)?")
                                ? ClassUtils.getAllInterfacesForClassAsSet(beanClass).stream()
                                        .flatMap(CallOrigin::withSuperinterfaces)
                                : Stream.empty())
                .anyMatch(type -> QUEUE_LISTENER.matcher(type.getName()).matches());
    }

    private static Stream<Class<?>> withSuperinterfaces(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.of(type.getInterfaces()).flatMap(CallOrigin::withSuperinterfaces));
    }

    /** Returns whether the method is declared as a listener of RabbitMQ or JMS. */
    boolean isQueueListener() {
        return queueListener;
    }

    public boolean isListener() {
        return listener;
    }

    public boolean isHandler() {
        return handler;
    }

    /** Returns whether the calling thread serves a servlet request. */
    public static boolean isInServletRequest() {
        return HAS_SERVLETS && RequestContextHolder.getRequestAttributes() != null;
    }
}
