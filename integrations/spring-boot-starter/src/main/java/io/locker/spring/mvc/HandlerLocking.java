package io.locker.spring.mvc;

import io.locker.internal.framework.FreshReads;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallHolds;
import io.locker.spring.method.LockedMethod;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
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
    private final Function<HandlerMethod, HandlerSignature> signatures;
    private final Supplier<FreshReads> cacheBypass;
    private final ReplayingResolver replaying = new ReplayingResolver();
    private final Map<BindingKey, HandlerBinding> bindings = new ConcurrentHashMap<>();

    private record BindingKey(HandlerAdapter adapter, Class<?> controller, Method method) {}

    public HandlerLocking(
            CallContext calls, Function<HandlerMethod, HandlerSignature> signatures, Supplier<FreshReads> cacheBypass) {
        this.cacheBypass = cacheBypass;
        this.calls = calls;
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
        HandlerSignature signature = signatures.apply(target);
        HandlerBinding binding = bindings.computeIfAbsent(
                new BindingKey(mvc, target.getBeanType(), target.getMethod()),
                key -> new HandlerBinding(mvc, context, target, signature, replaying));
        HttpServletResponse response = Objects.requireNonNull(exchange.getResponse());
        if (!binding.locksEarly()) {
            return mvc.handle(exchange.getRequest(), response, target);
        }
        var handling = new Handling(binding, target, binding.body.receive(exchange.getRequest()), response);
        try {
            return EarlyHolds.releasingUntaken(
                    () -> binding.modelBeforeLock.isEmpty() ? handling.lockFirst(mvc) : handling.prepareFirst(mvc));
        } finally {
            if (handling.freshReads != null) {
                handling.freshReads.close();
            }
            if (handling.request instanceof PrefetchedRequest received) {
                received.discard();
            }
        }
    }

    /** One request. */
    private final class Handling {
        private final HandlerBinding binding;
        private final HandlerMethod target;
        private final HttpServletResponse response;
        private final Map<MethodParameter, EarlyArgument> resolved = new HashMap<>();
        private HttpServletRequest request;
        private @Nullable FreshReads freshReads;

        Handling(
                HandlerBinding binding,
                HandlerMethod target,
                HttpServletRequest request,
                HttpServletResponse response) {
            this.binding = binding;
            this.target = target;
            this.request = request;
            this.response = response;
        }

        @Nullable
        ModelAndView lockFirst(RequestMappingHandlerAdapter mvc) throws Exception {
            try {
                lock(true);
            } catch (FormRefusedException refused) {
                request = refused.repeatIn(request);
            }
            return passTo(mvc, ReplayingResolver.FirstStep.NONE);
        }

        private @Nullable ModelAndView passTo(RequestMappingHandlerAdapter mvc, ReplayingResolver.FirstStep first)
                throws Exception {
            PrefetchedRequest lent = binding.lendsBody
                            && request instanceof PrefetchedRequest received
                            && PrefetchedRequest.canBeLentTo(new ServletWebRequest(request))
                    ? received
                    : null;
            HttpServletRequest shown = lent == null ? request : (HttpServletRequest) lent.getRequest();
            return replaying.offer(
                    new ReplayingResolver.Offer(resolved, first, lent), () -> mvc.handle(shown, response, target));
        }

        @Nullable
        ModelAndView prepareFirst(RequestMappingHandlerAdapter mvc) throws Exception {
            ModelMethods methods = new ModelMethods(binding.modelMethods, target, request);
            ReplayingResolver.FirstStep lockBetweenMethods = (model, web, binders) -> {
                methods.run(binding.modelBeforeLock, model, web, binders);
                try {
                    lock(false);
                } catch (FormRefusedException refused) {
                    throw refused.refusal;
                }
                methods.run(binding.modelUnderLock, model, web, binders);
            };
            try {
                return passTo(mvc, lockBetweenMethods);
            } finally {
                methods.restoreFlashAttributes();
            }
        }

        private void lock(boolean mayWrapRequest) {
            binding.body.parseForm(request);
            LockedMethod method = signatures.apply(target).method();
            CallHolds locks;
            try {
                locks = calls.holdsFor(
                        method,
                        binding.name.resolve(target, new ServletWebRequest(request, response), binding.body, resolved));
            } catch (FormRefusedException refused) {
                throw refused;
            } catch (Exception noName) {
                // Spring MVC reports an invalid request in its usual way.
                EarlyHolds.offerNoName(method, noName, () -> !binding.locksEarly());
                return;
            }
            request = binding.body.receiveForm(request, mayWrapRequest);
            locks.enterBeforeBinding(binding.needsConnection);
            EarlyHolds.offer(locks, binding::noteNameChange);
            freshReads = cacheBypass.get();
        }
    }
}
