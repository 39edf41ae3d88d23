package io.locker.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerAdapter;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.support.RequestContextUtils;

/**
 * Takes the lock of a {@link Locked} handler before Spring MVC runs {@code @ModelAttribute} methods and binds
 * arguments, if these can load data, and after all filters and interceptors. The handler's advice takes the lock over,
 * and releases it as for any other call. The starter registers this adapter, which leaves all other work to the
 * application's own.
 */
public final class LockingHandlerAdapter implements HandlerAdapter, Ordered, SmartInitializingSingleton {
    private final LockedPostProcessor advice;
    private final ApplicationContext ownContext;
    private final Map<ApplicationContext, List<HandlerAdapter>> adapters = new ConcurrentHashMap<>();
    private final ReplayingResolver replaying = new ReplayingResolver();
    private final Map<BindingKey, HandlerBinding> bindings = new ConcurrentHashMap<>();

    private record BindingKey(HandlerAdapter adapter, Class<?> controller, Method method) {}

    /**
     * Creates the adapter.
     *
     * @param advice the post-processor that advises the controllers
     * @param context the context that has the other adapters, unless a request names its own
     */
    public LockingHandlerAdapter(LockedPostProcessor advice, ApplicationContext context) {
        this.advice = advice;
        ownContext = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        ownContext
                .getBeansOfType(RequestMappingHandlerAdapter.class, false, false)
                .values()
                .forEach(replaying::addTo);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public boolean supports(Object handler) {
        return handler instanceof HandlerMethod method
                && method.hasMethodAnnotation(Locked.class)
                && AopUtils.isAopProxy(method.getBean())
                && advice.parsed(method.getMethod(), method.getBeanType())
                        .handler()
                        .canLockBeforeBinding();
    }

    @Override
    public @Nullable ModelAndView handle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws Exception {
        ApplicationContext context =
                Objects.requireNonNullElse(RequestContextUtils.findWebApplicationContext(request), ownContext);
        HandlerAdapter next = adapters.computeIfAbsent(context, LockingHandlerAdapter::otherAdapters).stream()
                .filter(adapter -> adapter.supports(handler))
                .findFirst()
                .orElseThrow();
        // The dispatch that delivers a future's result does not call the handler again.
        if (!(next instanceof RequestMappingHandlerAdapter mvc)
                || WebAsyncUtils.getAsyncManager(request).hasConcurrentResult()) {
            return next.handle(request, response, handler);
        }
        HandlerMethod target = (HandlerMethod) handler;
        LockedMethod method = advice.parsed(target.getMethod(), target.getBeanType());
        HandlerBinding binding = bindings.computeIfAbsent(
                new BindingKey(mvc, target.getBeanType(), target.getMethod()),
                key -> new HandlerBinding(mvc, context, target, method.handler().nameParameters(), replaying));
        if (!binding.locksEarly()) {
            return next.handle(request, response, handler);
        }
        HttpServletRequest received = binding.body().receive(request);
        Map<MethodParameter, EarlyArgument> resolved = new HashMap<>();
        Callable<@Nullable ModelAndView> handling =
                () -> replaying.offer(resolved, () -> next.handle(received, response, handler));
        CallHolds locks;
        try {
            locks = advice.holdsFor(
                    method, binding.resolve(target, new ServletWebRequest(received, response), resolved));
        } catch (FormRefusedException refused) {
            return replaying.offer(resolved, () -> next.handle(refused.repeatIn(received), response, handler));
        } catch (Exception noName) {
            // Spring MVC reports an invalid request in its usual way, or else the advice takes the lock.
            return handling.call();
        }
        locks.enterBeforeBinding(
                method.handler().hasEntityParameter() || binding.modelHasEntity() || method.isTransactional());
        return advice.earlyHolds().offer(locks, handling);
    }

    private static List<HandlerAdapter> otherAdapters(ApplicationContext context) {
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(context, HandlerAdapter.class, true, false)
                .values()
                .stream()
                .filter(adapter -> !(adapter instanceof LockingHandlerAdapter))
                .sorted(AnnotationAwareOrderComparator.INSTANCE)
                .toList();
    }

    @Override
    @SuppressWarnings("deprecation") // abstract in Spring 6
    public long getLastModified(HttpServletRequest request, Object handler) {
        return -1;
    }
}
