package io.locker.spring.method;

import io.locker.spring.Locked;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.scheduling.annotation.Async;

/** What a {@link Locked} method returns, which says when its work is over. */
public enum ReturnKind {
    /** The work is over when the method returns. */
    VALUE,
    FUTURE,
    MONO,
    FLUX;

    /** Types whose work goes on after the return, with no end that could be awaited. */
    private static final List<Class<?>> LAZY =
            List.of(Future.class, CompletionStage.class, BaseStream.class, Callable.class, Flow.Publisher.class);

    private static final Pattern ASYNC_WEB = Pattern.compile(
            "org\\.springframework\\.web\\..*(DeferredResult|WebAsyncTask|Emitter|StreamingResponseBody)");

    private static final Set<String> HTTP_ENTITIES =
            Set.of("org.springframework.http.HttpEntity", "org.springframework.http.ResponseEntity");

    /** Refuses a method whose lock would be released before its work is done. */
    public static ReturnKind of(Method method, Class<?> beanClass) {
        if (Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"))) {
            throw new IllegalArgumentException("A suspending function must use withLock from locker-kotlin instead.");
        }
        Class<?> type = method.getReturnType();
        refuseLazyContent(ResolvableType.forMethodReturnType(method, beanClass));
        if (type == CompletableFuture.class
                || type == CompletionStage.class
                || (type == Future.class && isAsync(method, beanClass))) {
            return FUTURE;
        }
        // By name, since Reactor may be missing.
        return switch (type.getName()) {
            case "reactor.core.publisher.Mono" -> MONO;
            case "reactor.core.publisher.Flux" -> FLUX;
            default -> valueUnlessLazy(type);
        };
    }

    private static boolean isAsync(Method method, Class<?> beanClass) {
        return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class);
    }

    /** Returns false if a task or a subscription takes the method's lock. */
    public static boolean locksOnCallersThread(Method method, Class<?> beanClass) {
        ReturnKind kind = of(method, beanClass);
        return (kind == VALUE || kind == FUTURE) && !isAsync(method, beanClass);
    }

    /** Refuses types such as {@code ResponseEntity<Flux<T>>}, whose content is evaluated after the release. */
    private static void refuseLazyContent(ResolvableType type) {
        Class<?> wrapper = type.toClass();
        if (HTTP_ENTITIES.contains(wrapper.getName()) || wrapper == Optional.class || isLazy(wrapper)) {
            for (ResolvableType content : type.getGenerics()) {
                if (runsOnSubscription(content.toClass())
                        || (HTTP_ENTITIES.contains(wrapper.getName()) && isLazy(content.toClass()))) {
                    throw outlastsLock(type.toString());
                }
                refuseLazyContent(content);
            }
        }
    }

    /** Refuses a result that has not run yet, where the declared type, such as {@code Object}, did not show that. */
    public static void checkValue(@Nullable Object result) {
        if (result != null && HTTP_ENTITIES.contains(result.getClass().getName())) {
            checkValue(((HttpEntity<?>) result).getBody());
        } else if (result != null && runsOnSubscription(result.getClass())) {
            throw outlastsLock(result.getClass().getName());
        }
    }

    private static ReturnKind valueUnlessLazy(Class<?> type) {
        if (isLazy(type)) {
            throw outlastsLock(type.getName());
        }
        return VALUE;
    }

    private static boolean isLazy(Class<?> type) {
        return LAZY.stream().anyMatch(lazy -> lazy.isAssignableFrom(type)) || runsOnSubscription(type);
    }

    private static boolean runsOnSubscription(Class<?> type) {
        return ASYNC_WEB.matcher(type.getName()).matches()
                || (!CompletionStage.class.isAssignableFrom(type)
                        && ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null);
    }

    private static IllegalArgumentException outlastsLock(String type) {
        return new IllegalArgumentException(
                "The work would outlast the lock; declare a value, a CompletableFuture, a Mono or a Flux as the"
                        + " result of the @Locked method. returns=" + type);
    }
}
