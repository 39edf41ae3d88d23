package io.locker.spring.mvc;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/** Gives Spring MVC the arguments that were resolved for the name of a lock, so that no resolver runs twice. */
final class ReplayingResolver implements HandlerMethodArgumentResolver {
    private final Map<MethodParameter, HandlerMethodArgumentResolver> replaced = new ConcurrentHashMap<>();
    private final Set<MethodParameter> dependent = ConcurrentHashMap.newKeySet();

    /** The early arguments of the request that each thread is handling. */
    private final Map<Thread, Map<MethodParameter, EarlyArgument>> offered = new ConcurrentHashMap<>();

    /** Puts this resolver first. Call it only before the adapter serves requests, because its setter is not atomic. */
    void addTo(RequestMappingHandlerAdapter adapter) {
        List<HandlerMethodArgumentResolver> others = adapter.getArgumentResolvers();
        if (others != null) {
            adapter.setArgumentResolvers(
                    Stream.concat(Stream.of(this), others.stream()).toList());
        }
    }

    /** Takes over a parameter that the adapter has not resolved yet. Returns false if the adapter would not ask it. */
    boolean takeOver(BoundParameter bound, RequestMappingHandlerAdapter adapter) {
        List<HandlerMethodArgumentResolver> all = adapter.getArgumentResolvers();
        HandlerMethodArgumentResolver original = bound.resolver();
        if (all == null
                || original == null
                || !all.subList(0, all.indexOf(original)).contains(this)) {
            return false;
        }
        replaced.put(bound.parameter(), original);
        return true;
    }

    /** Returns whether the parameter's resolver has been seen to need an earlier step of binding. */
    boolean dependsOnBinding(BoundParameter bound) {
        return dependent.contains(bound.parameter());
    }

    <T extends @Nullable Object> T offer(Map<MethodParameter, EarlyArgument> arguments, Callable<T> handling)
            throws Exception {
        var outer = offered.put(Thread.currentThread(), arguments);
        try {
            return handling.call();
        } finally {
            offered.compute(Thread.currentThread(), (thread, inner) -> outer);
        }
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return replaced.containsKey(parameter);
    }

    @Override
    public @Nullable Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders)
            throws Exception {
        var arguments = offered.get(Thread.currentThread());
        EarlyArgument early = arguments == null ? null : arguments.remove(parameter);
        if (early != null && container != null) {
            if (early.isValidFor(container, request)) {
                return early.replay(container);
            }
            dependent.add(parameter);
        }
        return Objects.requireNonNull(replaced.get(parameter)).resolveArgument(parameter, container, request, binders);
    }
}
