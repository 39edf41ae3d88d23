package io.locker.spring.wiring;

import io.locker.Locker;
import io.locker.api.DistributedJob;
import io.locker.internal.framework.FreshReads;
import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallHolds;
import io.locker.spring.call.CallStyle;
import io.locker.spring.jobs.JobMethod;
import io.locker.spring.jobs.JobStyle;
import io.locker.spring.jobs.ReactiveJobStyle;
import io.locker.spring.jobs.ScheduledJobs;
import io.locker.spring.jpa.EntityRules;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.MethodSecurity;
import io.locker.spring.method.ThisCallCheck;
import io.locker.spring.method.UnproxiedCalls;
import io.locker.spring.mvc.EarlyHolds;
import io.locker.spring.mvc.HandlerSignature;
import io.locker.spring.reactive.ReactiveStyle;
import io.locker.spring.transaction.GuardTableCreator;
import io.locker.spring.transaction.TransactionGuard;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.core.MethodClassKey;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Implements {@link Locked} and {@link LockedJob}: checks each annotation when its bean is created, and adds the advice
 * to the bean's proxy. The starter registers it. The advice runs inside {@code @Async} and {@code @Retryable}, and
 * outside a transaction.
 *
 * <p>This is one call of a method that blocks, and is both locked and transactional:
 *
 * <ol>
 *   <li>{@code LockedPostProcessor.invoke} finds the method's {@code CallStyle}, which {@code withStyle} chose when the
 *       bean was created.
 *   <li>{@code CallHolds.enterAll} acquires each lock, or enters the hold that the thread already has.
 *   <li>Spring's {@code TransactionInterceptor} begins the transaction.
 *   <li>{@code BlockingCall.runInTransaction} ties the holds to the transaction, runs the guard, and calls the method.
 *   <li>{@code TransactionHoldBinder} checks the holds just before the commit.
 *   <li>{@code ReentrantHold.leave} releases when the last call and the last transaction have left.
 * </ol>
 *
 * <p>A reactive call has no thread that could own its holds. So {@code ReactiveCall} gives each subscription a
 * {@code HoldScope}, which releases them when its last user has ended. If the call runs inside a thread's transaction,
 * that thread takes over the holds. Spring shows a suspending function to its advice as a {@code Mono}, so coroutines
 * take the same path.
 */
@SuppressWarnings("serial") // serializable only by inheritance
public final class LockedPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
        implements SmartInitializingSingleton {
    /** The name of a bean that only the contexts of Spring's test framework have. */
    public static final String TEST_MARKER = TransactionGuard.TEST_MARKER;

    private static final Pointcut ANNOTATED = new AnnotationMatchingPointcut(null, Locked.class, true);
    private static final Pattern RETRY_ADVICE =
            Pattern.compile("org\\.springframework\\.(retry|resilience)\\..*Retry.*");
    private static final String TRANSACTION_ADVICE =
            "org.springframework.transaction.interceptor.TransactionInterceptor";

    private final transient Map<MethodClassKey, AdvisedMethod> methods = new ConcurrentHashMap<>();
    private final transient Map<MethodClassKey, AdvisedMethod> implementations = new ConcurrentHashMap<>();
    private final transient ScheduledJobs jobs = new ScheduledJobs();
    private final transient ThisCallCheck thisCalls = new ThisCallCheck();
    private final transient Map<String, Object> earlyProxies = new ConcurrentHashMap<>();
    private final transient Advisor locking = advisorOf(call -> invoke(call, false));
    private final transient Advisor beforeTransaction =
            advisorOf(call -> parsed(call).style().beforeTransaction(call));
    private final transient Advisor afterTransactionBegan =
            advisorOf(call -> parsed(call).style().afterTransactionBegan(call));
    private final transient Advisor lockingPerAttempt = advisorOf(call -> invoke(call, true));
    private final transient Advisor joining;
    private final transient TransactionGuard guard;
    private final transient GuardTableCreator guardTables;
    private final transient SecondLevelCaches caches;
    private final transient ConfigurableListableBeanFactory beans;
    private final transient GracefulShutdown shutdown;
    private final transient Environment environment;
    private final transient CallContext calls;

    /** An annotated method with the parts that its signature selects. */
    record AdvisedMethod(
            LockedMethod locked,
            CallStyle style,
            HandlerSignature handler,
            @Nullable JobMethod job) {}

    /**
     * Creates the post-processor.
     *
     * @param beans the bean factory, which provides a {@link Locker} and a {@link CurrentHolds}
     * @param environment the environment that resolves placeholders
     */
    public LockedPostProcessor(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
        shutdown = new GracefulShutdown(beans, environment, LockedPostProcessor::shutdownOf);
        beans.addBeanPostProcessor(shutdown);
        calls = new CallContext(
                () -> shutdown.protect(beans.getBean(Locker.class)),
                () -> HoldLookup.threadsOf(beans.getBean(CurrentHolds.class)));
        if (beans instanceof DefaultSingletonBeanRegistry registry) {
            // Destroyed after all that is registered later, and so after the beans with locked methods.
            registry.registerDisposableBean(
                    CallContext.class.getName(), () -> calls.closed().complete(true));
        }
        guard = new TransactionGuard(beans);
        guardTables = new GuardTableCreator(beans, guard);
        caches = new SecondLevelCaches(beans);
        joining = advisorOf(call -> {
            MethodSecurity.notePermitted(call);
            try (FreshReads _ = caches.bypass()) {
                return parsed(call).style().beforeMethod(call, guard);
            }
        });
        advisor = locking;
        setBeforeExistingAdvisors(true);
        setProxyTargetClass(true);
        setOrder(Ordered.LOWEST_PRECEDENCE - 1); // before @Async and @Scheduled see the bean
    }

    private static Advisor advisorOf(MethodInterceptor advice) {
        return new DefaultPointcutAdvisor(ANNOTATED, advice);
    }

    /** Returns the early reference to a bean in a circular dependency, advised so that there is only one proxy. */
    @Override
    public Object getEarlyBeanReference(Object bean, String beanName) {
        Object result = advise(bean, beanName);
        if (result instanceof Advised proxy && proxy.indexOf(locking) >= 0) {
            earlyProxies.put(beanName, result);
        }
        return result;
    }

    /** Refuses the annotation on a lifecycle callback. Spring calls {@code @PostConstruct} methods after this. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        Class<?> beanClass = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
        if (isEligible(beanClass)) {
            BeanDefinition definition = beanName != null && beans.containsBeanDefinition(beanName)
                    ? beans.getMergedBeanDefinition(beanName)
                    : null;
            forEachLockedMethod(
                    beanClass, method -> UnproxiedCalls.refuseLifecycleCallback(method, beanClass, definition));
        }
        return bean;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the proxy must wrap this very bean
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Object early = beanName == null ? null : earlyProxies.remove(beanName);
        if (early == null || AopProxyUtils.getSingletonTarget(early) != bean) {
            return advise(bean, beanName);
        }
        if (beans.getDependentBeans(beanName).length == 0) {
            return early;
        }
        // Spring insists on the raw bean here, and replaces it with the early proxy afterwards.
        forEachLockedMethod(ClassUtils.getUserClass(bean), UnproxiedCalls::refuseTrigger);
        return bean;
    }

    /** Creates the guard's table if a method needs it, and prepares the jobs. The migrations have run by now. */
    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanProvider(CurrentHolds.class)
                .ifUnique(
                        current -> shutdown.start(HoldLookup.threadsOf(current).runningCalls()));
        if (!methods.isEmpty()) {
            EntityRules.trackWrites(beans);
        }
        guardTables.start();
        jobs.start(beans);
    }

    /**
     * Reports the jobs of all {@link LockedJob} methods, including those of beans that are created later.
     *
     * @param listener receives each job at least once
     */
    public void forEachJob(Consumer<DistributedJob> listener) {
        jobs.forEach(job -> listener.accept(job.scheduled().job()));
    }

    private static void forEachLockedMethod(Class<?> beanClass, ReflectionUtils.MethodCallback action) {
        ReflectionUtils.doWithMethods(
                beanClass,
                action,
                method -> !method.isSynthetic() && AnnotatedElementUtils.hasAnnotation(method, Locked.class));
    }

    private Object advise(Object bean, String beanName) {
        if (bean instanceof Advised proxy && proxy.indexOf(locking) >= 0) {
            return bean;
        }
        UnproxiedCalls.refuseAnnotatedClass(AopUtils.getTargetClass(bean));
        Object result = super.postProcessAfterInitialization(bean, beanName);
        if (result instanceof Advised proxy && proxy.indexOf(locking) >= 0) {
            Class<?> beanClass = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
            Set<JobMethod> jobMethods = new LinkedHashSet<>();
            forEachLockedMethod(beanClass, method -> {
                AdvisedMethod advised = parsed(method, beanClass);
                UnproxiedCalls.refuseIfNotIntercepted(method, beanClass, result.getClass());
                Optional.ofNullable(advised.job()).ifPresent(jobMethods::add);
                if (advised.locked().annotation().guard()) {
                    guardTables.add(
                            method, beanClass, advised.locked().returnKind().isReactive());
                }
            });
            thisCalls.check(beanClass, result.getClass());
            Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(result), bean);
            jobMethods.forEach(method -> jobs.add(method.addBean(target, result.getClass()), beanName));
            shutdown.addBean(Objects.requireNonNullElse(beanName, ""));
            moveInsideAsync(proxy);
            addInnerAdvisors(proxy);
            for (String lockerName : beans.getBeanNamesForType(Locker.class, false, false)) {
                beans.registerDependentBean(lockerName, beanName);
            }
        }
        return result;
    }

    /** With an order of its own, {@code @Async} comes first; the lock would be released before the task has run. */
    private void moveInsideAsync(Advised proxy) {
        for (Advisor other : proxy.getAdvisors()) {
            if (other instanceof AsyncAnnotationAdvisor) {
                proxy.removeAdvisor(locking);
                proxy.addAdvisor(proxy.indexOf(other) + 1, locking);
            }
        }
    }

    private void addInnerAdvisors(Advised proxy) {
        Advisor[] advisors = proxy.getAdvisors();
        int afterRetry = proxy.indexOf(locking) + 1;
        int afterTransaction = 0;
        for (int at = afterRetry; at < advisors.length && afterTransaction == 0; at++) {
            String advice = advisors[at].getAdvice().getClass().getName();
            if (advice.equals(TRANSACTION_ADVICE)) {
                afterTransaction = at + 1;
            } else if (RETRY_ADVICE.matcher(advice).matches()) {
                afterRetry = at + 1;
            }
        }
        // The last advice of a repository or an HTTP client does the work itself, and calls no further advice.
        proxy.addAdvisor(
                AopUtils.isJdkDynamicProxy(proxy) ? Math.max(afterRetry, afterTransaction) : advisors.length, joining);
        if (afterTransaction > 0) {
            proxy.addAdvisor(afterTransaction, afterTransactionBegan);
            proxy.addAdvisor(afterTransaction - 1, beforeTransaction);
        }
        proxy.addAdvisor(afterRetry, lockingPerAttempt);
    }

    /**
     * Returns a locked method of a bean, as its advice has parsed it.
     *
     * @param method a method with {@link Locked}
     * @param beanClass the class of the bean, and not of its proxy
     * @return the parsed method
     */
    public LockedMethod lockedMethod(Method method, Class<?> beanClass) {
        return parsed(method, beanClass).locked();
    }

    /** Returns one instance for a method, whichever of its declarations was called. */
    AdvisedMethod parsed(Method called, Class<?> beanClass) {
        return methods.computeIfAbsent(new MethodClassKey(called, beanClass), key -> {
            // The methods of a JDK proxy are final, and their parameters have no names.
            Method method = Proxy.isProxyClass(beanClass)
                    ? ClassUtils.getInterfaceMethodIfPossible(called, beanClass)
                    : AopUtils.getMostSpecificMethod(called, beanClass);
            Locked locked = Objects.requireNonNullElseGet(
                    AnnotatedElementUtils.findMergedAnnotation(method, Locked.class),
                    () -> AnnotatedElementUtils.findMergedAnnotation(called, Locked.class));
            return implementations.computeIfAbsent(
                    new MethodClassKey(method, beanClass),
                    same -> withStyle(new LockedMethod(method, beanClass, locked, environment, beans)));
        });
    }

    private AdvisedMethod withStyle(LockedMethod method) {
        try {
            HandlerSignature handler = new HandlerSignature(method);
            if (method.isJob()) {
                JobMethod job = new JobMethod(method, calls, beans, environment);
                CallStyle style = method.returnKind().isReactive()
                        ? new ReactiveJobStyle(method, job, jobs, calls)
                        : new JobStyle(method, job, jobs, calls);
                return new AdvisedMethod(method, style, handler, job);
            }
            JobMethod.hintIfScheduled(method);
            Function<ProxyMethodInvocation, CallHolds> locks =
                    call -> EarlyHolds.takeOr(calls.holdsFor(method, call.getArguments()), handler);
            CallStyle style = switch (method.returnKind()) {
                case VALUE -> CallStyle.blocking(locks);
                case FUTURE -> CallStyle.future(locks);
                case MONO, FLUX, FLOW -> new ReactiveStyle(method, calls);
            };
            return new AdvisedMethod(method, style, handler, null);
        } catch (RuntimeException e) {
            throw LockedMethod.refusal(method.method(), String.valueOf(e.getMessage()), e);
        }
    }

    private AdvisedMethod parsed(MethodInvocation call) {
        Object bean = Objects.requireNonNullElse(call.getThis(), ((ProxyMethodInvocation) call).getProxy());
        return parsed(call.getMethod(), ClassUtils.getUserClass(bean));
    }

    private @Nullable Object invoke(MethodInvocation invocation, boolean insideRetry) throws Throwable {
        ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
        AdvisedMethod method = parsed(call);
        if (method.locked().acquiresPerAttempt() != insideRetry) {
            return call.proceed();
        }
        call.setUserAttribute(CallStyle.ADVICE, (insideRetry ? lockingPerAttempt : locking).getAdvice());
        return method.style().call(call);
    }

    GuardTableCreator guardTables() {
        return guardTables;
    }

    /** Treats a bean at the shutdown like one that has locked methods. */
    void awaitAtShutdown(String beanName) {
        shutdown.addBean(beanName);
        for (String lockerName : beans.getBeanNamesForType(Locker.class, false, false)) {
            beans.registerDependentBean(lockerName, beanName);
        }
    }

    SecondLevelCaches caches() {
        return caches;
    }

    CallContext calls() {
        return calls;
    }

    private static Optional<GracefulShutdown> shutdownOf(BeanFactory context) {
        return Optional.ofNullable(
                        context.getBeanProvider(LockedPostProcessor.class).getIfUnique())
                .map(processor -> processor.shutdown);
    }
}
