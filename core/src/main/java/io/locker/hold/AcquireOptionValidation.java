package io.locker.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.DurationText;
import io.locker.protocol.HoldLifecycle;
import io.locker.protocol.LockOperation;
import java.time.Duration;
import java.util.Objects;

/**
 * Rejects options that a call cannot honor: those that contradict each other, and those that ask for something that the
 * call does not do. An option that merely has no effect is accepted. So is a maximum wait of zero, which may be the
 * remainder of a longer timeout.
 */
public final class AcquireOptionValidation {
    private AcquireOptionValidation() {}

    /**
     * Checks the options of a claim, and returns them.
     *
     * @throws IllegalArgumentException if they contradict each other, or ask for another way of waiting
     */
    public static AcquireOptions check(AcquireOptions options, LockOperation.WaitMode waitMode) {
        Objects.requireNonNull(options, "options");
        options.maxHold()
                .filter(most -> most.compareTo(options.holdAtLeast()) < 0)
                .ifPresent(most -> refuse(
                        "maxHold must not be shorter than holdAtLeast.",
                        " maxHold=" + DurationText.of(most) + " holdAtLeast="
                                + DurationText.of(options.holdAtLeast())));
        if (waitMode == LockOperation.WaitMode.TRY) {
            options.waitAtMost()
                    .filter(longest -> !longest.isZero())
                    .ifPresent(longest -> refuse(
                            "tryAcquire cannot wait; use acquire or tryAcquireWithin.",
                            " waitAtMost=" + DurationText.of(longest)));
        }
        if (waitMode != LockOperation.WaitMode.QUEUE && !options.waiting().isQueue()) {
            refuse(
                    waitMode == LockOperation.WaitMode.TRY
                            ? "tryAcquire cannot poll; use acquire."
                            : "A ticket cannot poll, because it needs a place in the queue.",
                    " interval=" + DurationText.of(options.waiting().interval()));
        }
        return options;
    }

    /**
     * Checks the options of an upgrade. An upgrade changes only the mode, so the hold must already satisfy them. The
     * options with which it was acquired always pass.
     *
     * @throws IllegalArgumentException if the hold does not satisfy the options
     */
    static void checkUpgrade(AcquireOptions options, Duration lease, HoldLifecycle hold) {
        Objects.requireNonNull(options, "options");
        Duration asked = options.lease().orElse(lease);
        if (!asked.equals(lease)) {
            refuse(
                    "An upgrade cannot change the lease; set it when you acquire.",
                    " asked=" + DurationText.of(asked) + " lease=" + DurationText.of(lease));
        }
        long longest = options.maxHold().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        if (hold.longest() > (options.renewal() ? longest : Math.min(longest, lease.toNanos()))) {
            refuse("An upgrade cannot change maxHold or renewal; set them when you acquire.", "");
        }
        if (hold.least() < options.holdAtLeast().toNanos()) {
            refuse(
                    "An upgrade cannot change holdAtLeast; set it when you acquire.",
                    " holdAtLeast=" + DurationText.of(options.holdAtLeast()));
        }
    }

    /** Checks the times of an extension like those of an acquire, and returns them as options. */
    static AcquireOptions checkExtension(Duration maxHold, Duration holdAtLeast) {
        Objects.requireNonNull(holdAtLeast, "holdAtLeast");
        return check(AcquireOptions.defaults().maxHold(maxHold).holdAtLeast(holdAtLeast), LockOperation.WaitMode.TRY);
    }

    private static void refuse(String sentence, String fields) {
        throw new IllegalArgumentException(sentence + fields);
    }
}
