package io.locker.spring.wiring;

import io.locker.spring.Locked;
import io.locker.spring.mvc.HandlerLocking;
import io.locker.spring.mvc.HandlerSignature;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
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
 * arguments, if these may load data, and after all filters and interceptors. The handler's advice takes the lock over,
 * and releases it as for any other call. The starter registers this adapter, which leaves all other work to the
 * application's own.
 *
 * <p>A {@code HandlerInterceptor} could run before the application's interceptors for logins and tenants. It also could
 * not receive the request's body before it takes the lock.
 */
public final class LockingHandlerAdapter implements HandlerAdapter, Ordered, SmartInitializingSingleton {
    private final LockedPostProcessor advice;
    private final ApplicationContext ownContext;
    private final Map<ApplicationContext, List<HandlerAdapter>> adapters = new ConcurrentHashMap<>();
    private final HandlerLocking locking;

    /**
     * Creates the adapter.
     *
     * @param advice the post-processor that advises the controllers
     * @param context the context that has the other adapters, unless a request names its own
     */
    public LockingHandlerAdapter(LockedPostProcessor advice, ApplicationContext context) {
        this.advice = advice;
        ownContext = context;
        locking = new HandlerLocking(advice.calls(), this::signatureOf, advice.caches()::bypass);
    }

    @Override
    public void afterSingletonsInstantiated() {
        ownContext
                .getBeansOfType(RequestMappingHandlerAdapter.class, false, false)
                .values()
                .forEach(locking::prepare);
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
                && signatureOf(method).watchesBinding();
    }

    private HandlerSignature signatureOf(HandlerMethod handler) {
        return advice.parsed(handler.getMethod(), handler.getBeanType()).handler();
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
        return locking.handle(mvc, context, (HandlerMethod) handler, new ServletWebRequest(request, response));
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
