package io.locker.spring.method;

import io.locker.internal.framework.LockedRules;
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
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/** What a {@link Locked} method returns, which says when its work is over. */
public enum ReturnKind {
    /** The work is over when the method returns. */
    VALUE,
    FUTURE,
    /** A {@code Mono}, or the value of a suspending function, which Spring's advice sees as one. */
    MONO,
    /** A {@code Flux}, or the {@code Flow} of a suspending function, which Spring's advice sees as one. */
    FLUX,
    /** The {@code Flow} of a function that does not suspend. */
    FLOW;

    public static final String KOTLIN_FLOW = "kotlinx.coroutines.flow.Flow";

    /** Types whose work goes on after the return, with no end that could be awaited. */
    private static final List<Class<?>> LAZY =
            List.of(Future.class, CompletionStage.class, BaseStream.class, Callable.class, Flow.Publisher.class);

    private static final Pattern ASYNC_WEB = Pattern.compile(
            "org\\.springframework\\.web\\..*(DeferredResult|WebAsyncTask|Emitter|StreamingResponseBody)");

    private static final Set<String> HTTP_ENTITIES =
            Set.of("org.springframework.http.HttpEntity", "org.springframework.http.ResponseEntity");

    /** Refuses a method whose lock would be released before its work is done. */
    public static ReturnKind of(Method method, Class<?> beanClass) {
        if (isSuspending(method)) {
            return ofSuspending(method, beanClass);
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
            case KOTLIN_FLOW -> {
                requireKotlinSupport();
                yield FLOW;
            }
            default -> valueUnlessLazy(type);
        };
    }

    /** Returns whether the work starts with a subscription, rather than with the call. */
    public boolean isReactive() {
        return this != VALUE && this != FUTURE;
    }

    static boolean isSuspending(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
    }

    private static ReturnKind ofSuspending(Method method, Class<?> beanClass) {
        requireKotlinSupport();
        ResolvableType result = ResolvableType.forMethodReturnType(method, beanClass);
        refuseLazyContent(result);
        if (result.toClass().getName().equals(KOTLIN_FLOW)) {
            return FLUX;
        }
        if (runsOnSubscription(result.toClass())) {
            throw outlastsLock(result.toString());
        }
        return MONO;
    }

    /** Without these libraries, Spring does not show its advice when a coroutine ends. */
    private static void requireKotlinSupport() {
        LockedRules.require(
                KotlinDetector.isKotlinReflectPresent()
                        && ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt", ReturnKind.class.getClassLoader()),
                "A suspending function or a Flow needs the libraries kotlinx-coroutines-reactor and kotlin-reflect.");
    }

    /** Returns whether Spring runs the method on another thread. */
    public static boolean isAsync(Method method, Class<?> beanClass) {
        return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class);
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
        if (result != null && isHttpEntity(result.getClass())) {
            checkValue(((HttpEntity<?>) result).getBody());
        } else if (result != null && runsOnSubscription(result.getClass())) {
            throw outlastsLock(result.getClass().getName());
        }
    }

    static boolean isHttpEntity(Class<?> type) {
        return HTTP_ENTITIES.contains(type.getName());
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
                "The work would outlast the lock; declare a value, a CompletableFuture, a Mono, a Flux or a Flow as"
                        + " the result of the @Locked method. returns=" + type);
    }
}
