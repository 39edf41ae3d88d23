package io.locker.quarkus;

import static io.locker.internal.framework.LockedRules.require;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.holding.MultiLockTerms;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A method with its validated {@link Locked} annotation. */
final class LockedMethod {
    private static final String ASYNCHRONOUS =
            "The method is asynchronous, so its work would run without the lock; lock a blocking method instead.";

    private final Method method;
    private final Locked locked;
    private final Map<String, NameTemplate> templates = new LinkedHashMap<>();
    private final AcquireOptions options;

    /** Throws an {@link IllegalArgumentException} that names the method if the annotation cannot be honoured. */
    LockedMethod(Method method, Locked locked, Optional<Duration> defaultWaitTime) {
        this(method, locked, defaultWaitTime, text -> new NameTemplate(text, method, locked.all().length > 0));
    }

    LockedMethod(
            Method method, Locked locked, Optional<Duration> defaultWaitTime, Function<String, NameTemplate> parser) {
        this.method = method;
        this.locked = locked;
        try {
            checkSignature(method, locked);
            for (String text : LockedRules.templates(locked.value(), locked.all())) {
                // The options refuse a template that is too long.
                templates.put(AcquireOptions.defaults().nameTemplate(text).nameTemplate(), parser.apply(text));
            }
            options = optionsOf(locked, defaultWaitTime)
                    .waitOutPause(locked.onBusy() == OnBusy.SKIP
                            && isScheduled(method)
                            && !method.isAnnotationPresent(LockedJob.class));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " method=" + nameOf(method), e);
        }
    }

    /** Compares names, because an application may lack the scheduler. A repeated annotation has a nested container. */
    private static boolean isScheduled(Method method) {
        return Arrays.stream(method.getAnnotations())
                .anyMatch(each -> each.annotationType().getName().startsWith("io.quarkus.scheduler.Scheduled"));
    }

    private static void checkSignature(Method method, Locked locked) {
        Class<?> result = method.getReturnType();
        boolean suspends = Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
        require(!suspends && !AsynchronousTypes.include(result), ASYNCHRONOUS);
        require(
                !Modifier.isAbstract(method.getModifiers()) && !Modifier.isPrivate(method.getModifiers()),
                "@Locked has no effect on an abstract or private method; annotate a method that the bean exposes.");
        require(
                locked.onBusy() != OnBusy.SKIP || LockedRules.canSkip(result),
                "OnBusy.SKIP requires a method that returns void or an Optional.");
        LockedRules.checkGuard(locked.guard(), locked.mode(), false);
        require(locked.guard() || locked.dataSource().isEmpty(), "The attribute dataSource requires guard = true.");
    }

    private static AcquireOptions optionsOf(Locked locked, Optional<Duration> defaultWaitTime) {
        AcquireOptions options = Settings.parseDuration("waitTime", locked.waitTime())
                .or(() -> locked.onBusy() == OnBusy.THROW ? defaultWaitTime : Optional.of(Duration.ZERO))
                .map(AcquireOptions::within)
                .orElse(AcquireOptions.defaults())
                .nameTemplate(locked.value());
        return LockedRules.withHoldTimes(
                options,
                Settings.parseDuration("maxHold", locked.maxHold()),
                Settings.parseDuration("holdAtLeast", locked.holdAtLeast()));
    }

    Locked annotation() {
        return locked;
    }

    AcquireOptions options() {
        return options;
    }

    /**
     * Returns whether each attempt of {@code @Retry} acquires the lock anew. If not, the attempts share the first hold,
     * because a later one could be skipped, or would wait for the {@code holdAtLeast} of the first.
     */
    boolean acquiresPerAttempt() {
        return locked.onBusy() == OnBusy.THROW && options.holdAtLeast().isZero();
    }

    /** Returns what is left of the wait time of a call that began at the given time; null if it has none. */
    @Nullable
    Duration waitTimeLeft(long startNanos) {
        return options.waitAtMost()
                .map(wait -> wait.minusNanos(System.nanoTime() - startNanos))
                .map(left -> left.isNegative() ? Duration.ZERO : left)
                .orElse(null);
    }

    boolean hasSeveralLocks() {
        return locked.value().isEmpty();
    }

    /** Returns the locks of one call, each with its template. */
    SortedMap<LockName, String> locksOf(@Nullable Object[] arguments) {
        SortedMap<LockName, String> locks = new TreeMap<>();
        templates.forEach(
                (text, template) -> template.expand(arguments).forEach(name -> locks.putIfAbsent(name, text)));
        return locks;
    }

    /** Acquires one or more of the {@linkplain #locksOf locks of a call}, or else leaves nothing locked. */
    List<Hold> acquire(Locker locker, SortedMap<LockName, String> locks) {
        LockName first = locks.firstKey();
        AcquireOptions labelled = options.nameTemplate(locks.getOrDefault(first, ""));
        try {
            if (locks.size() == 1) {
                return List.of(LockedRules.inMode(locker.lock(first.value()), locked.mode())
                        .acquire(labelled));
            }
            String[] names = locks.keySet().stream().map(LockName::value).toArray(String[]::new);
            return new MultiLockTerms(locked.mode(), 0, 0, locks, wait -> {})
                    .applyTo(locker.all(names))
                    .acquire(labelled)
                    .holds();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            CancellationException cancelled =
                    new CancellationException("The wait for the lock was interrupted. name=" + first);
            cancelled.initCause(e);
            throw cancelled;
        }
    }

    /** Returns the result of a call that is skipped. */
    @Nullable
    Object emptyResult() {
        return LockedRules.skipped(method.getReturnType());
    }

    /** Refuses an asynchronous result that the declared type has hidden. */
    void checkResult(@Nullable Object result) {
        if (result != null && AsynchronousTypes.include(result.getClass())) {
            throw new IllegalStateException(ASYNCHRONOUS + " method=" + this);
        }
    }

    private static String nameOf(Method method) {
        return method.getDeclaringClass().getName() + "." + method.getName();
    }

    @Override
    public String toString() {
        return nameOf(method);
    }
}
