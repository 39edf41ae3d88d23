package io.locker.protocol;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.api.Loss;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One hold, from its grant to its end, as a state machine without threads, clocks or I/O. A value is immutable. Each
 * event returns the next value, or the same instance if the event has no effect, so a driver can apply it with one
 * compare-and-set.
 *
 * <p>A hold is valid until it is released or lost, until its session's deadline, and for at most its maximum hold time.
 * No event makes it valid again. Times are nanoseconds of one monotonic clock.
 *
 * @param grantedAt when the client saw the grant
 * @param longest the maximum hold time from the grant; {@link #UNLIMITED} for none
 * @param least the minimum hold time from the grant
 * @param loss why the hold was lost; null unless it was
 */
public record HoldLifecycle(
        LockName name,
        FencingToken token,
        long grantedAt,
        long longest,
        long least,
        Phase phase,
        @Nullable Loss loss) {

    /** The maximum hold time of a hold that has none. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** The stage of a hold's life. */
    public enum Phase {
        /** The hold has not ended, although its deadline may have passed unnoticed. */
        HELD,
        /** The holder has released the hold. */
        RELEASED,
        /** The holder has replaced the hold with one in another mode. */
        REPLACED,
        /** The hold ended before its holder released it. */
        LOST
    }

    /** Returns a hold that is granted now. */
    public static HoldLifecycle granted(LockName name, long token, long now, long longest, long least) {
        return new HoldLifecycle(name, new FencingToken(token), now, longest, least, Phase.HELD, null);
    }

    /** Returns the maximum hold time of a hold with the given options and lease. */
    public static long longest(AcquireOptions options, Duration lease) {
        long longest = nanosOf(options.maxHold());
        return options.renewal() ? longest : Math.min(longest, lease.toNanos());
    }

    /** Returns {@link #UNLIMITED} for an absent limit. Each acquire calls this, so it does not box. */
    public static long nanosOf(Optional<Duration> limit) {
        return limit.isEmpty() ? UNLIMITED : limit.get().toNanos();
    }

    /** Returns whether the holder may rely on the hold. */
    public boolean isValid(long sessionDeadline, long now) {
        return phase == Phase.HELD && deadline(sessionDeadline) - now > 0;
    }

    /** Returns whether the holder has ended the hold, by a release or a change of mode. */
    public boolean isReleased() {
        return phase == Phase.RELEASED || phase == Phase.REPLACED;
    }

    /** Returns the end of the maximum hold time, or the session's deadline if that comes first. */
    public long deadline(long sessionDeadline) {
        return isOver(sessionDeadline) ? endsAt() : sessionDeadline;
    }

    /** Returns whether the hold has a maximum hold time, so that the driver must call {@link #expire}. */
    public boolean hasEnd() {
        return longest != UNLIMITED;
    }

    /** Returns the end of the maximum hold time; undefined if there is none. */
    public long endsAt() {
        return grantedAt + longest;
    }

    /** Returns whether the maximum hold time has passed. */
    public boolean isOver(long now) {
        return longest != UNLIMITED && endsAt() - now <= 0;
    }

    /** Returns how much longer the lock must stay taken if the grant is released now, in microseconds. */
    public long lingerMicros(long now) {
        return Math.max(0, (least - (now - grantedAt)) / 1_000);
    }

    /** Starts new hold times, as if the hold were granted at the given time. Has no effect on a hold that has ended. */
    public HoldLifecycle restart(long at, long maxHold, long holdAtLeast) {
        return phase == Phase.HELD ? new HoldLifecycle(name, token, at, maxHold, holdAtLeast, phase, null) : this;
    }

    /** Releases like {@link #release}, and drops the minimum hold time. */
    public HoldLifecycle giveBack(long sessionDeadline, long now) {
        return isValid(sessionDeadline, now)
                ? new HoldLifecycle(name, token, grantedAt, longest, 0, Phase.RELEASED, null)
                : this;
    }

    /** Counts new hold times from now. Has no effect on a hold that is not valid, whose lock may have passed on. */
    public HoldLifecycle extend(long maxHold, long holdAtLeast, long sessionDeadline, long now) {
        long held = now - grantedAt;
        return isValid(sessionDeadline, now)
                ? new HoldLifecycle(name, token, grantedAt, held + maxHold, held + holdAtLeast, phase, null)
                : this;
    }

    /** Releases a valid hold. One whose deadline has passed stays unchanged, and the driver must report it as lost. */
    public HoldLifecycle release(long sessionDeadline, long now) {
        return isValid(sessionDeadline, now) ? moveTo(Phase.RELEASED, null) : this;
    }

    /** Handles the response to the release, which may show that the backend had already ended the grant. */
    public HoldLifecycle onReleaseResponse(ClaimUpdate update, boolean sessionIsOver) {
        if (!isReleased() || (update instanceof ClaimUpdate.Released released && released.found())) {
            return this;
        }
        if (update instanceof ClaimUpdate.Lost lost) {
            return lostBy(lost.reason(), lost.detail());
        }
        return lostBy(sessionIsOver ? Loss.Reason.EXPIRED : Loss.Reason.BROKEN, "The backend no longer has the grant.");
    }

    /** Ends the hold against its holder's will. Only the first end counts. */
    public HoldLifecycle lose(Loss.Reason reason, String detail) {
        return phase == Phase.HELD ? lostBy(reason, detail) : this;
    }

    /** Handles the end of the maximum hold time. If it has an effect, the driver must release the grant. */
    public HoldLifecycle expire() {
        return lose(Loss.Reason.EXPIRED, "The hold reached its maximum duration.");
    }

    /** Ends the hold because its mode has changed. If it has an effect, the grant continues in a {@link #successor}. */
    public HoldLifecycle replace() {
        return phase == Phase.HELD ? moveTo(Phase.REPLACED, null) : this;
    }

    /** Returns the hold in the new mode, with the same times. A downgrade keeps a token that hand-overs have raised. */
    public HoldLifecycle successor(long grantToken) {
        return granted(name, Math.max(grantToken, token.value()), grantedAt, longest, least);
    }

    /** Gives a kept grant the token and the start of the hold that has borrowed it. */
    public HoldLifecycle continueAs(FencingToken borrowed, long takenAt) {
        return new HoldLifecycle(name, borrowed, takenAt, longest, least, phase, loss);
    }

    private HoldLifecycle lostBy(Loss.Reason reason, String detail) {
        return moveTo(Phase.LOST, new Loss(reason, name, token, detail));
    }

    private HoldLifecycle moveTo(Phase next, @Nullable Loss why) {
        return new HoldLifecycle(name, token, grantedAt, longest, least, next, why);
    }
}
