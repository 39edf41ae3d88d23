package io.locker.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.driver.ClientContext;
import io.locker.driver.LockInfoFactory;
import io.locker.protocol.LockOperation;
import io.locker.service.ServiceMessage.LockDetails;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The terms of a hold, as of its grant or its last extension. Times are nanoseconds on the client's clock.
 *
 * @param name the lock
 * @param grantedAt when the grant was seen
 * @param longest the maximum hold time from the grant; {@link Long#MAX_VALUE} for no limit
 * @param least the minimum hold time from the grant
 * @param attached the value that was attached to the lock
 */
public record HoldTerms(
        LockName name, long grantedAt, long longest, long least, Optional<LockInfo.AttachedValue> attached) {

    /** Returns the terms of a hold that is granted now. */
    public static HoldTerms of(ClientContext client, LockName name, AcquireOptions options, LockDetails lock) {
        long longest = options.maxHold().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        if (!options.renewal()) {
            longest = Math.min(longest, client.leaseOf(options).toNanos());
        }
        return new HoldTerms(
                name,
                client.time().nanos(),
                longest,
                options.holdAtLeast().toNanos(),
                LockInfoFactory.attached(lock.attached(), lock.now()));
    }

    boolean hasEnd() {
        return longest != Long.MAX_VALUE;
    }

    long endsAt() {
        return grantedAt + longest;
    }

    boolean isOver(long now) {
        return hasEnd() && endsAt() - now <= 0;
    }

    /** The end of the hold, or the deadline of its session if that comes first. */
    long deadline(long ofSession) {
        return isOver(ofSession) ? endsAt() : ofSession;
    }

    /** How much longer the lock stays taken when it is released now, in microseconds. */
    long lingerMicros(long now) {
        return Math.max(0, (least - (now - grantedAt)) / 1_000);
    }

    /** The terms with both times counted from now; refuses times that an acquire would refuse. */
    HoldTerms extended(ClientContext client, Duration maxHold, Duration holdAtLeast) {
        Objects.requireNonNull(holdAtLeast, "holdAtLeast");
        AcquireOptions times = AcquireOptionValidation.check(
                AcquireOptions.defaults().maxHold(maxHold).holdAtLeast(holdAtLeast), LockOperation.WaitMode.TRY);
        if (!holdAtLeast.isZero()) {
            client.requireTime("holdAtLeast is not supported", name);
        }
        long held = client.time().nanos() - grantedAt;
        return new HoldTerms(
                name,
                grantedAt,
                held + times.maxHold().orElseThrow().toNanos(),
                held + times.holdAtLeast().toNanos(),
                attached);
    }
}
