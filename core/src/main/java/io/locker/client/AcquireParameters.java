package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.ObservedClaim;
import io.locker.api.Waiting;
import io.locker.driver.ClientContext;
import io.locker.hold.HoldContext;
import io.locker.internal.failure.Backoff;
import io.locker.protocol.AcquireLifecycle.Trait;
import io.locker.protocol.KeptGrant;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an acquire asks for.
 *
 * @param waitMode how the claim waits; overridden by options that say to poll or not to wait
 * @param keeping the link to the kept lock that asks for the grant; null for an ordinary grant
 * @param isCandidate whether the claim is marked as that of a candidate in an election
 * @param isOfJob whether a job claims the lock, for a run or for one of its records
 */
record AcquireParameters(
        LockName name,
        Demand demand,
        AcquireOptions options,
        WaitMode waitMode,
        @Nullable Keeping keeping,
        boolean isCandidate,
        boolean isOfJob) {

    /** Longer than any limit, and short enough to add to a time. */
    static final long UNLIMITED = Long.MAX_VALUE / 4;

    private static final long FIRST_POLL_DELAY = 10_000_000L;

    AcquireParameters {
        Objects.requireNonNull(options, "options");
    }

    AcquireParameters(LockName name, Demand demand, AcquireOptions options, WaitMode waitMode) {
        this(name, demand, options, waitMode, null, false, false);
    }

    /** Returns the maximum wait in nanoseconds, or {@link #UNLIMITED}. */
    long longestWait() {
        Duration longest = options.waitAtMost().orElse(null);
        return longest == null ? UNLIMITED : longest.toNanos();
    }

    boolean waits() {
        return waitMode != WaitMode.TRY && longestWait() != 0;
    }

    /** An acquire polls because its options say so, or because the backend keeps no queue. */
    boolean polls(Capabilities backend) {
        boolean queues = options.waiting().isQueue() && backend.has(Capability.FIFO);
        return !queues && waits() && waitMode != WaitMode.TICKET;
    }

    /** Returns the interval from the options; without one, a delay that doubles up to the backend's interval. */
    long pollDelay(Capabilities backend, int poll) {
        return options.waiting().isQueue()
                ? new Backoff(FIRST_POLL_DELAY, backend.lookAgain().toNanos()).delay(poll)
                : options.waiting().interval().toNanos();
    }

    /** Whether the claim may wait in a {@link WaiterBacklog}. Others must see a ticket and a candidate in the queue. */
    boolean mayBeDeferred() {
        return demand.limit() > 0 || (demand.mode() == LockMode.UPDATE && waitMode == WaitMode.QUEUE && !isCandidate);
    }

    /** Whether a try recalls a kept lock. Semaphores are never kept. */
    boolean mayRecall() {
        return demand.limit() == 0;
    }

    /** Returns a copy that asks for a grant that is kept between holds. */
    AcquireParameters keptBy(Keeping keeper) {
        return new AcquireParameters(name, demand, options, waitMode, keeper, isCandidate, isOfJob);
    }

    /** Returns the context for the hold that this acquire creates. */
    HoldContext holdContext(HoldContext ordinary) {
        return keeping == null ? ordinary : keeping.contextFrom(ordinary);
    }

    /** Returns a copy whose claim is marked as that of a candidate. */
    AcquireParameters asCandidate() {
        return new AcquireParameters(name, demand, options, waitMode, keeping, true, isOfJob);
    }

    /** Returns a copy that observers see as the claim of a job. */
    AcquireParameters ofJob() {
        return new AcquireParameters(name, demand, options, waitMode, keeping, isCandidate, true);
    }

    /** Returns a copy whose template is the name of an election or a shard group, or as much of it as fits. */
    AcquireParameters ofGroup(LockName group) {
        String whole = group.value();
        int length = Math.min(whole.length(), 200);
        String template = whole.substring(0, Character.isHighSurrogate(whole.charAt(length - 1)) ? length - 1 : length);
        return new AcquireParameters(
                name, demand, options.nameTemplate(template), waitMode, keeping, isCandidate, isOfJob);
    }

    /** Describes this acquire to observers. */
    ObservedClaim observed() {
        String template = options.nameTemplate();
        ObservedClaim.Kind ofJob =
                template.startsWith("{job}~") ? ObservedClaim.Kind.JOB_RECORD : ObservedClaim.Kind.JOB;
        return new ObservedClaim(name, template, demand.mode(), isOfJob ? ofJob : ObservedClaim.Kind.LOCK);
    }

    /** Returns a copy that does not wait. */
    AcquireParameters once() {
        return waitMode == WaitMode.TICKET
                ? queuingFor(Duration.ZERO)
                : new AcquireParameters(name, demand, options, WaitMode.TRY, keeping, isCandidate, isOfJob);
    }

    /** Returns a copy that waits in the queue for at most the given time. */
    AcquireParameters queuingFor(Duration longest) {
        return new AcquireParameters(
                name,
                demand,
                options.waiting(Waiting.queue()).waitAtMost(longest),
                waitMode == WaitMode.TICKET ? waitMode : WaitMode.QUEUE,
                keeping,
                isCandidate,
                isOfJob);
    }

    /** Returns a copy whose maximum wait is reduced by the elapsed time. */
    AcquireParameters after(long nanos) {
        if (!waits() || longestWait() == UNLIMITED) {
            return this;
        }
        Duration left = Duration.ofNanos(Math.max(1, longestWait() - nanos));
        return new AcquireParameters(name, demand, options.waitAtMost(left), waitMode, keeping, isCandidate, isOfJob);
    }

    /** Returns a copy whose maximum wait also covers a delay before its start. */
    AcquireParameters prolongedBy(Duration delay) {
        return after(-delay.toNanos());
    }

    /**
     * Returns the copy that repeats a failed attempt. It queues, even in place of a try, because the lock may have been
     * granted to the failed claim, which the client has yet to withdraw.
     */
    AcquireParameters behindFailedClaim(Duration requestTimeout) {
        return waits() && longestWait() >= requestTimeout.toNanos() ? this : queuingFor(requestTimeout);
    }

    /** Returns the claim to send. It names an actor only if the backend detects deadlocks. */
    Claim claim(ClaimId id, ClientContext client) {
        String actor = options.actor();
        boolean named = !actor.isEmpty() && client.capabilities().has(Capability.DEADLOCK_SEARCH);
        ClaimOrigin origin = new ClaimOrigin(client.holder(), options.purpose(), named ? actor : "");
        ClaimOrigin marked = keeping != null ? origin.kept(id) : isCandidate ? origin.candidate(id) : origin;
        return new Claim(id, demand, marked, "", List.of());
    }

    /** Describes this acquire to its state machine. */
    Set<Trait> traits(boolean polls, boolean recalls, long deadHolderCheckNanos) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        long longest = longestWait();
        if (waits()) {
            traits.add(longest == UNLIMITED ? Trait.UNLIMITED_WAIT : Trait.LIMITED_WAIT);
        }
        if (polls) {
            traits.add(Trait.POLLS);
        }
        if (recalls) {
            traits.add(Trait.RECALLS);
        }
        // Such a wait may time out before a kept lock has been recalled.
        boolean waitsBriefly = longest < KeptGrant.IDLE && mayRecall();
        if (waitsBriefly) {
            traits.add(Trait.RECALLS_LATE);
        }
        if (waitsBriefly || longest <= deadHolderCheckNanos) {
            traits.add(Trait.FINAL_TRY);
        }
        return traits;
    }

    /** Throws if the backend lacks a capability that this acquire needs. */
    void requireSupport(ClientContext client) {
        if (!options.holdAtLeast().isZero()) {
            client.requireTime("holdAtLeast is not supported", name);
        }
        if (!demand.isExclusive()) {
            client.requireShared("Shared mode, update mode and semaphores are not supported", name);
        }
        if (waitMode == WaitMode.TICKET) {
            client.requireQueue("Tickets are not supported", name);
        }
    }
}
