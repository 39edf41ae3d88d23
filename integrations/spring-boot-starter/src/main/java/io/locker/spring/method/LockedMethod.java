package io.locker.spring.method;

import static io.locker.internal.framework.LockedRules.require;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.internal.framework.LockedRules;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import io.locker.spring.OnBusy;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.jpa.EntityRules;
import io.locker.spring.transaction.SnapshotRule;
import io.locker.spring.transaction.TransactionGuard;
import io.locker.spring.transaction.TransactionHoldBinder;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** A {@link Locked} method with its annotation, parsed and checked once. */
public final class LockedMethod {
    private final Method method;
    private final Class<?> beanClass;
    private final Locked locked;
    private final ReturnKind returnKind;
    private final List<NameTemplate> names;
    private final boolean suspendsTransaction;
    private final AcquireOptions options;
    private final WaitTime waitTime;
    private final @Nullable Method fallback;
    private final SnapshotRule snapshotRule;
    private final EntityRules entityRules;
    private final MethodWarnings warnings;
    private final boolean transactional;
    private final CallOrigin origin;
    private final boolean suspending;
    private final LazyResults lazyResults;
    private final @Nullable String jobName;

    /** Throws an {@link IllegalStateException} that names the method if the annotation cannot work there. */
    public LockedMethod(
            Method method,
            Class<?> beanClass,
            Locked locked,
            Environment environment,
            ConfigurableListableBeanFactory beans) {
        this.method = method;
        this.beanClass = beanClass;
        this.locked = locked;
        origin = new CallOrigin(method, beanClass);
        String qualifiedName = ClassUtils.getQualifiedMethodName(method, beanClass);
        warnings = new MethodWarnings(qualifiedName);
        snapshotRule = new SnapshotRule(locked, qualifiedName, this::warn);
        entityRules = new EntityRules(warnings::warn);
        try {
            require(
                    (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0,
                    "A proxy cannot intercept a private, static or final method.");
            returnKind = ReturnKind.of(method, beanClass);
            suspending = ReturnKind.isSuspending(method);
            ResolvableType declared = ResolvableType.forMethodReturnType(method, beanClass);
            lazyResults = new LazyResults(
                    suspending || returnKind == ReturnKind.VALUE ? declared : declared.getGeneric(), warnings);
            checkAttributes();
            waitTime = new WaitTime(locked, origin, environment);
            options = readTimes(locked, environment)
                    .waitOutPause(locked.onBusy() == OnBusy.SKIP && isScheduled(method) && !isJob(method))
                    .purpose(StringUtils.truncate(beanClass.getSimpleName() + "." + method.getName()));
            jobName = isJob(method) ? environment.resolveRequiredPlaceholders(locked.value()) : null;
            // The expressions in the name of a job refer to its bean, and not to arguments.
            names = jobName != null && jobName.contains("#{")
                    ? List.of()
                    : LockedRules.templates(locked.value(), locked.all()).stream()
                            .map(environment::resolveRequiredPlaceholders)
                            .map(text -> new NameTemplate(text, method, locked.all().length > 0, beans))
                            .toList();
            // Rejects a template that is too long now, rather than at the first call.
            names.forEach(name -> AcquireOptions.defaults().nameTemplate(name.text()));
            suspendsTransaction = TransactionHoldBinder.suspendsCallersTransaction(method, beanClass);
            fallback = findFallback(method, beanClass, locked);
            transactional = TransactionHoldBinder.isTransactional(method, beanClass);
        } catch (RuntimeException e) {
            throw refusal(method, String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isScheduled(Method method) {
        return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(Scheduled.class);
    }

    private static boolean isJob(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, LockedJob.class);
    }

    public static IllegalStateException refusal(Method method, String why, @Nullable Throwable cause) {
        return new IllegalStateException(
                (isJob(method) ? "@LockedJob" : "@Locked") + " cannot be applied to this method. method="
                        + ClassUtils.getQualifiedMethodName(method)
                        + " why="
                        + why,
                cause);
    }

    private void checkAttributes() {
        boolean several = locked.all().length > 0;
        checkSkipping();
        require(!isJob(method) || locked.onBusy() != OnBusy.FALLBACK, "A job has no fallback; use THROW or SKIP.");
        require(
                !several
                        || Stream.of(method.getParameterTypes())
                                .noneMatch(type -> type == Hold.class || type == FencingToken.class),
                "A method with several locks must not have a Hold or FencingToken parameter; use the CurrentHolds"
                        + " bean.");
        require(
                locked.limit() >= 0 && locked.permits() >= 1 && locked.permits() <= Math.max(1, locked.limit()),
                "permits must be between 1 and limit. permits=" + locked.permits() + " limit=" + locked.limit());
        require(locked.limit() == 0 || locked.mode() == LockMode.EXCLUSIVE, "A semaphore must not have a mode.");
        LockedRules.checkGuard(locked.guard(), locked.mode(), locked.limit() > 0);
        require(
                !locked.guard() || returnKind.isReactive() || TransactionGuard.AVAILABLE,
                "A guard needs a JPA or JDBC transaction on the calling thread.");
        require(
                !locked.guard() || !returnKind.isReactive() || TransactionGuard.HAS_R2DBC,
                "The guard of a reactive or suspending method needs an R2DBC transaction; add spring-r2dbc.");
    }

    private void checkSkipping() {
        MethodParameter result = new MethodParameter(method, -1);
        Class<?> type = result.getParameterType();
        boolean skips = locked.onBusy() == OnBusy.SKIP;
        require(
                !skips || returnKind != ReturnKind.VALUE || LockedRules.canSkip(type),
                "A skipped call has no result; return void or an Optional, or name a fallback.");
        require(
                !skips || !suspending || returnKind == ReturnKind.FLUX || type == void.class || result.isOptional(),
                "A skipped call has no result; return Unit or a nullable type, or name a fallback.");
    }

    private static AcquireOptions readTimes(Locked locked, Environment environment) {
        AcquireOptions read = Durations.resolve("lease", locked.lease(), environment)
                .map(AcquireOptions.defaults()::lease)
                .orElse(AcquireOptions.defaults());
        return LockedRules.withHoldTimes(
                read,
                Durations.resolve("maxHold", locked.maxHold(), environment),
                Durations.resolve("holdAtLeast", locked.holdAtLeast(), environment));
    }

    private static @Nullable Method findFallback(Method method, Class<?> beanClass, Locked locked) {
        require(
                (locked.onBusy() == OnBusy.FALLBACK) != locked.fallback().isEmpty(),
                "onBusy = FALLBACK and fallback must be set together.");
        if (locked.fallback().isEmpty()) {
            return null;
        }
        Method found = ReflectionUtils.findMethod(beanClass, locked.fallback(), method.getParameterTypes());
        require(
                found != null
                        && method.getReturnType().isAssignableFrom(found.getReturnType())
                        && !AnnotatedElementUtils.hasAnnotation(found, Locked.class),
                "The fallback must have the same parameters and return type, and must not be @Locked. fallback="
                        + locked.fallback());
        return found;
    }

    public ReturnKind returnKind() {
        return returnKind;
    }

    public Method method() {
        return method;
    }

    public Class<?> beanClass() {
        return beanClass;
    }

    public boolean isJob() {
        return jobName != null;
    }

    /** Returns the options of a {@link LockedJob}, with the template of its name. */
    public AcquireOptions jobOptions() {
        return waitTime.applyTo(options).nameTemplate(Objects.requireNonNull(jobName));
    }

    public Locked annotation() {
        return locked;
    }

    public boolean suspendsTransaction() {
        return suspendsTransaction;
    }

    public WaitTime waitTime() {
        return waitTime;
    }

    public CallOrigin origin() {
        return origin;
    }

    /** Returns whether the method is a suspending function of Kotlin. */
    public boolean isSuspending() {
        return suspending;
    }

    public boolean hasCoroutines() {
        return suspending || returnKind == ReturnKind.FLOW;
    }

    public LazyResults lazyResults() {
        return lazyResults;
    }

    public boolean isTransactional() {
        return transactional;
    }

    public EntityRules entityRules() {
        return entityRules;
    }

    /** Logs a warning about this method once. */
    public void warn(String text) {
        warnings.warn(text, "");
    }

    public MethodWarnings warnings() {
        return warnings;
    }

    /** Returns the positions of the parameters that the names of the locks refer to. */
    public Set<Integer> nameParameters() {
        Set<Integer> positions = new TreeSet<>();
        names.forEach(name -> positions.addAll(name.usedPositions()));
        return positions;
    }

    public SnapshotRule snapshotRule() {
        return snapshotRule;
    }

    /** Returns whether a release frees the lock, which it does not before the end of {@code holdAtLeast}. */
    public boolean releasesAtOnce() {
        return options.holdAtLeast().isZero();
    }

    /**
     * Returns whether each attempt of {@code @Retryable} acquires the lock anew. If not, all attempts share one hold,
     * because a later one could be skipped, or would wait for the {@code holdAtLeast} of the first.
     */
    public boolean acquiresPerAttempt() {
        return locked.onBusy() == OnBusy.THROW && releasesAtOnce() && jobName == null;
    }

    /** Returns the locks of one call, sorted by name so that two calls cannot deadlock. */
    public List<LockRequest> requestsFor(@Nullable Object[] arguments, Locker locker) {
        Map<LockName, LockRequest> requests = new TreeMap<>();
        AcquireOptions timed = waitTime.applyTo(options);
        for (NameTemplate template : names) {
            for (LockName name : template.expand(arguments)) {
                requests.putIfAbsent(name, new LockRequest(locker, name, locked, timed.nameTemplate(template.text())));
            }
        }
        return List.copyOf(requests.values());
    }

    /** Goes on with a copy of the call, so that a retry begins at the same place. */
    public @Nullable Object proceed(ProxyMethodInvocation call, List<Hold> holds) throws Throwable {
        Object[] arguments = call.getArguments().clone();
        passHolds(arguments, holds);
        return call.invocableClone(arguments).proceed();
    }

    /** Sets the arguments that receive the call's hold or token. */
    public void passHolds(Object[] arguments, List<Hold> holds) {
        Class<?>[] types = method.getParameterTypes();
        for (int at = 0; at < types.length; at++) {
            if (types[at] == Hold.class) {
                arguments[at] = holds.get(0);
            } else if (types[at] == FencingToken.class) {
                arguments[at] = holds.get(0).token();
            }
        }
    }

    /** The result of a call that did not get the lock; null stands for an empty future or publisher too. */
    public @Nullable Object whenBusy(ProxyMethodInvocation call, LockTimeoutException busy) throws Throwable {
        if (fallback != null) {
            return invokeFallback(fallback, call);
        }
        if (locked.onBusy() == OnBusy.THROW) {
            throw busy;
        }
        return LockedRules.skipped(new MethodParameter(method, -1).getParameterType());
    }

    /** Calls the fallback through the proxy if the proxy can intercept it, so that its own advice applies. */
    private @Nullable Object invokeFallback(Method fallback, ProxyMethodInvocation call) throws Throwable {
        Class<?> proxyClass = call.getProxy().getClass();
        Method proxied = ReflectionUtils.findMethod(proxyClass, fallback.getName(), fallback.getParameterTypes());
        if (proxied == null || proxied.getDeclaringClass() != proxyClass) {
            return AopUtils.invokeJoinpointUsingReflection(call.getThis(), fallback, call.getArguments());
        }
        // Kotlin's reflection does not know the methods of a proxy.
        Method declared = fallback.getDeclaringClass().isInstance(call.getProxy())
                ? fallback
                : ClassUtils.getInterfaceMethodIfPossible(fallback, beanClass);
        return AopUtils.invokeJoinpointUsingReflection(
                call.getProxy(), suspending ? declared : proxied, call.getArguments());
    }
}
