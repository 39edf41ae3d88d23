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
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * Gives Spring MVC the arguments that were resolved for the name of a lock, so that no resolver runs twice.
 *
 * <p>The application's resolver may consume a one-time token or the body. This one also lends a received body to the
 * resolvers that may read it.
 */
final class ReplayingResolver implements HandlerMethodArgumentResolver {
    private static final ThreadLocal<@Nullable Offer> OFFERED = new ThreadLocal<>();

    private final Map<MethodParameter, BoundParameter> replaced = new ConcurrentHashMap<>();
    private final Set<MethodParameter> dependent = ConcurrentHashMap.newKeySet();

    /** A step of Locker's that precedes the handler's first argument. */
    interface FirstStep {
        FirstStep NONE = (model, request, binders) -> {};

        void run(ModelAndViewContainer model, NativeWebRequest request, WebDataBinderFactory binders) throws Exception;
    }

    /** The received request is null unless Spring MVC has got the one that it wraps. */
    record Offer(
            Map<MethodParameter, EarlyArgument> arguments,
            FirstStep first,
            @Nullable PrefetchedRequest received) {}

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
        replaced.put(bound.parameter(), bound);
        return true;
    }

    /** Returns whether the parameter's resolver has been seen to need an earlier step of binding. */
    boolean dependsOnBinding(BoundParameter bound) {
        return dependent.contains(bound.parameter());
    }

    /** Offers the early arguments while this thread handles their request. */
    <T extends @Nullable Object> T offer(Offer offer, Callable<T> handling) throws Exception {
        Offer outer = OFFERED.get();
        OFFERED.set(offer);
        try {
            return handling.call();
        } finally {
            OFFERED.set(outer);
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
        Offer offer = OFFERED.get();
        if (offer != null && container != null && binders != null) {
            if (parameter.getParameterIndex() == 0) {
                // The handler may forward to another one.
                OFFERED.set(new Offer(offer.arguments, FirstStep.NONE, offer.received));
                offer.first.run(container, request, binders);
            }
            EarlyArgument early = offer.arguments.remove(parameter);
            if (early != null && early.isValidFor(container, request)) {
                return early.replay(container);
            } else if (early != null) {
                dependent.add(parameter);
            }
        }
        BoundParameter bound = Objects.requireNonNull(replaced.get(parameter));
        NativeWebRequest shown = request;
        if (offer != null
                && offer.received != null
                && bound.mayReadBody()
                && request instanceof ServletWebRequest web) {
            // The resolver may keep this one, and read the body later.
            ServletWebRequest lent = new ServletWebRequest(web.getRequest(), web.getResponse());
            offer.received.lendTo(lent);
            shown = lent;
        }
        Object argument =
                Objects.requireNonNull(bound.resolver()).resolveArgument(parameter, container, shown, binders);
        // A converter uses up the received body, and the handler may cast the request to the class of a filter.
        return argument instanceof PrefetchedRequest received ? received.getRequest() : argument;
    }
}
