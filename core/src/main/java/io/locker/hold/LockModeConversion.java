package io.locker.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.LockException;
import io.locker.api.LockMode;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.driver.CallDeadline;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Changes the mode of a hold. If the wait for an upgrade ends without the upgrade, the hold is left unchanged, both in
 * the client and in the store.
 */
final class LockModeConversion {
    private final ClientContext client;
    private final LocalDeadlockDetector deadlocks;
    private final ClientHold hold;
    private final ClaimHandle handle;
    private final String actor;
    private final AtomicBoolean inProgress = new AtomicBoolean();

    LockModeConversion(HoldContext context, ClientHold hold, String actor) {
        client = context.client();
        deadlocks = context.deadlocks();
        this.hold = hold;
        this.actor = actor;
        handle = hold.handle();
    }

    ClientHold upgrade(AcquireOptions options) throws InterruptedException {
        AcquireOptionValidation.checkUpgrade(options, handle.session().lease(), hold.lifecycle());
        ClaimWaits.throwIfInterrupted();
        begin();
        try {
            refuseUnlessUpgradable();
            Optional<Duration> longest = options.waitAtMost();
            long giveUpAt =
                    client.time().nanos() + longest.map(Duration::toNanos).orElse(Long.MAX_VALUE / 4);
            ClaimUpdate update = longest.filter(Duration::isZero).isPresent() ? null : awaitUpgrade(giveUpAt);
            Optional<ClientHold> upgraded =
                    update == null ? upgradeNow(client.deadlineFrom(giveUpAt)) : Optional.of(hold.converted(update));
            return upgraded.orElseThrow(() -> ClaimWaits.timeout(handle.driver().others(handle), hold));
        } finally {
            inProgress.set(false);
        }
    }

    Optional<ClientHold> tryUpgrade() {
        begin();
        try {
            refuseUnlessUpgradable();
            return upgradeNow(client.deadline());
        } finally {
            inProgress.set(false);
        }
    }

    ClientHold downgrade(LockMode mode) {
        Objects.requireNonNull(mode, "mode");
        client.requireShared("A hold cannot be downgraded", hold.name());
        begin();
        try {
            if (mode.compareTo(hold.mode()) <= 0 || hold.claim().demand().limit() > 0) {
                throw new NotPermittedException(
                        "A downgrade must be to a weaker mode, and is not possible for semaphore permits. "
                                + hold.fields() + " from=" + hold.mode()
                                + " to=" + mode,
                        null);
            }
            return hold.converted(hold.changes().answerTo(new LockOperation.Convert(handle.id(), mode)));
        } catch (OutcomeUnknownException e) {
            hold.loseInUnknownMode(); // the backend may have admitted other holders
            throw e;
        } finally {
            inProgress.set(false);
        }
    }

    private void begin() {
        hold.check();
        if (!inProgress.compareAndSet(false, true)) {
            throw new IllegalStateException("Another thread is changing the mode of this hold. " + hold.fields());
        }
    }

    private void refuseUnlessUpgradable() {
        if (hold.mode() != LockMode.UPDATE) {
            throw new NotPermittedException(
                    "Only a hold in mode UPDATE can be upgraded. " + hold.fields() + " mode=" + hold.mode(), null);
        }
    }

    /** Waits for the readers to leave; returns null on timeout. */
    private @Nullable ClaimUpdate awaitUpgrade(long giveUpAt) throws InterruptedException {
        LocalDeadlockDetector.Wait wait = new LocalDeadlockDetector.Wait(actor, hold.name(), LockMode.EXCLUSIVE, hold);
        deadlocks.begin(wait);
        try {
            return awaitReaders(giveUpAt);
        } finally {
            deadlocks.end(wait);
        }
    }

    private @Nullable ClaimUpdate awaitReaders(long giveUpAt) throws InterruptedException {
        CompletableFuture<ClaimUpdate> pending =
                hold.changes().change(new LockOperation.Convert(handle.id(), LockMode.EXCLUSIVE));
        handle.driver().drive(pending::isDone, () -> client.time().nanos() - giveUpAt >= 0);
        try {
            long longAt = client.time().nanos() + ClaimWaits.LONG.toNanos();
            if (giveUpAt - longAt > 0) {
                ClaimUpdate soon = ClaimWaits.awaitInterruptibly(longAt, client.time(), pending);
                if (soon != null) {
                    return soon;
                }
                ClaimWaits.tellOfWaiting(client.threads(), () -> handle.driver().others(handle), hold);
            }
            return ClaimWaits.awaitInterruptibly(giveUpAt, client.time(), pending);
        } catch (InterruptedException e) {
            ClaimWaits.awaitUpdate(client.deadline(), cancelUpgrade(), handle.driver());
            throw e;
        }
    }

    /** Upgrades if there are no readers, and otherwise ends the wait. Detects dead readers first. */
    private Optional<ClientHold> upgradeNow(CallDeadline deadline) {
        ClaimUpdate update;
        try {
            update = hold.changes()
                    .answerTo(
                            new LockOperation.Convert(handle.id(), LockMode.EXCLUSIVE, LockOperation.WaitMode.TRY),
                            deadline);
        } catch (OutcomeUnknownException e) {
            CompletableFuture<ClaimUpdate> _ = cancelUpgrade();
            handle.driver().driveLater();
            throw e;
        }
        if (!(update instanceof ClaimUpdate.Busy)) {
            return Optional.of(hold.converted(update));
        }
        LockException pause = handle.driver().failureByPause(handle, Demand.exclusive());
        if (pause != null) {
            throw pause;
        }
        return Optional.empty();
    }

    private CompletableFuture<ClaimUpdate> cancelUpgrade() {
        return hold.changes().change(new LockOperation.Convert(handle.id(), LockMode.UPDATE));
    }
}
