package io.locker.spring.mvc;

import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallHolds;
import io.locker.spring.method.LockedMethod;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodParameter;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerAdapter;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/** Handles a request with the locks of its handler taken before the binding, if the handler needs that. */
public final class HandlerLocking {
    private final CallContext calls;
    private final EarlyHolds earlyHolds;
    private final Function<HandlerMethod, HandlerSignature> signatures;
    private final ReplayingResolver replaying = new ReplayingResolver();
    private final Map<BindingKey, HandlerBinding> bindings = new ConcurrentHashMap<>();

    private record BindingKey(HandlerAdapter adapter, Class<?> controller, Method method) {}

    public HandlerLocking(
            CallContext calls, EarlyHolds earlyHolds, Function<HandlerMethod, HandlerSignature> signatures) {
        this.calls = calls;
        this.earlyHolds = earlyHolds;
        this.signatures = signatures;
    }

    /** Lets an adapter reuse the arguments that were resolved for the name of a lock. */
    public void prepare(RequestMappingHandlerAdapter mvc) {
        replaying.addTo(mvc);
    }

    /** Passes a request to the application's own adapter. */
    public @Nullable ModelAndView handle(
            RequestMappingHandlerAdapter mvc,
            ApplicationContext context,
            HandlerMethod target,
            ServletWebRequest exchange)
            throws Exception {
        HttpServletRequest request = exchange.getRequest();
        HttpServletResponse response = Objects.requireNonNull(exchange.getResponse());
        HandlerSignature signature = signatures.apply(target);
        LockedMethod method = signature.method();
        HandlerBinding binding = bindings.computeIfAbsent(
                new BindingKey(mvc, target.getBeanType(), target.getMethod()),
                key -> new HandlerBinding(mvc, context, target, signature.nameParameters(), replaying));
        if (!binding.locksEarly()) {
            return mvc.handle(request, response, target);
        }
        HttpServletRequest received = binding.body().receive(request);
        Map<MethodParameter, EarlyArgument> resolved = new HashMap<>();
        Callable<@Nullable ModelAndView> handling =
                () -> replaying.offer(resolved, () -> mvc.handle(received, response, target));
        CallHolds locks;
        try {
            locks = calls.holdsFor(
                    method, binding.resolve(target, new ServletWebRequest(received, response), resolved));
        } catch (FormRefusedException refused) {
            return replaying.offer(resolved, () -> mvc.handle(refused.repeatIn(received), response, target));
        } catch (Exception noName) {
            // Spring MVC reports an invalid request in its usual way, or else the advice takes the lock.
            return handling.call();
        }
        locks.enterBeforeBinding(
                signature.hasEntityParameter() || binding.modelHasEntity() || method.isTransactional());
        return earlyHolds.offer(locks, handling);
    }
}
