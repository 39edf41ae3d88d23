package io.locker.internal.framework;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.LockMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the attributes of {@code @Locked} mean in any framework. */
public final class LockedRules {
    private LockedRules() {}

    /** Refuses an annotation or a setting with an {@link IllegalArgumentException} unless the condition holds. */
    public static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Returns the templates of an annotation's names, and refuses both attributes at once. */
    public static List<String> templates(String value, String[] all) {
        require(all.length == 0 || value.isEmpty(), "The attributes value and all must not both be set.");
        return all.length == 0 ? List.of(value) : List.of(all);
    }

    /** Refuses a guard for holds that several callers can have at once, whose tokens therefore have no order. */
    public static void checkGuard(boolean guard, LockMode mode, boolean isSemaphore) {
        require(
                !guard || (!isSemaphore && mode != LockMode.SHARED),
                "A guard cannot check a shared hold or a semaphore.");
    }

    /** Adds those hold times that are set, and refuses them if they contradict each other. */
    public static AcquireOptions withHoldTimes(
            AcquireOptions options, Optional<Duration> maxHold, Optional<Duration> holdAtLeast) {
        AcquireOptions limited = maxHold.map(options::maxHold).orElse(options);
        AcquireOptions both = holdAtLeast.map(limited::holdAtLeast).orElse(limited);
        require(
                both.maxHold().orElse(both.holdAtLeast()).compareTo(both.holdAtLeast()) >= 0,
                "maxHold must not be shorter than holdAtLeast.");
        return both;
    }

    /** Returns the view of an exclusive lock that acquires in the given mode. */
    public static DistributedLock inMode(DistributedLock lock, LockMode mode) {
        return switch (mode) {
            case EXCLUSIVE -> lock;
            case UPDATE -> lock.update();
            case SHARED -> lock.shared();
        };
    }

    /** Returns whether a nested call cannot enter the hold of its caller, and would wait for it for ever. */
    public static boolean isWeaker(LockMode held, LockMode wanted) {
        return held != wanted && held != LockMode.EXCLUSIVE && wanted != LockMode.SHARED;
    }

    /** Returns whether a blocking method with this return type has a result for a skipped call. */
    public static boolean canSkip(Class<?> type) {
        return type == void.class || type == Optional.class;
    }

    /** Returns the result of a skipped call. */
    public static @Nullable Object skipped(Class<?> type) {
        return type == Optional.class ? Optional.empty() : null;
    }
}
