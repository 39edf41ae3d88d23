package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.driver.RecentBreaks;
import io.locker.hold.ClaimWaits;
import io.locker.hold.ClientHold;
import io.locker.hold.LockFailureTranslator;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Takes a lock away from its holders by force. */
final class HoldBreaker {
    private final ClientContext client;
    private final ClientBackend backend;
    private final Acquirer acquirer;
    private final AtomicLong breaks = new AtomicLong();

    HoldBreaker(ClientContext client, ClientBackend backend, Acquirer acquirer) {
        this.client = client;
        this.backend = backend;
        this.acquirer = acquirer;
    }

    RecentBreaks recent() {
        return client.breaks();
    }

    /** Returns the lock as it was before. */
    LockInfo breakHolds(LockName name, String reason) {
        LockInfo before = backend.inspect(name);
        send(before, reason, 0);
        return before;
    }

    /** Returns the lock as it was before, or empty if it is not held with the token. */
    Optional<LockInfo> breakHolds(LockName name, String reason, FencingToken token) {
        LockInfo before = backend.inspect(name);
        boolean matches = before.isTruncated()
                || before.holders().stream().anyMatch(holder -> holder.token().equals(token));
        return matches && send(before, reason, token.value()) ? Optional.of(before) : Optional.empty();
    }

    /** Returns false if the backend found no grant with the token. Zero matches any grant. */
    private boolean send(LockInfo before, String reason, long token) {
        LockName name = before.name();
        if (before.holders().stream().anyMatch(RecallingTryAcquire::mayBeUnused)
                && (recall(name) || hasPassedOn(name, before))) {
            return true;
        }
        CompletableFuture<ClaimUpdate> done = new CompletableFuture<>();
        ClaimId id = new ClaimId("break", breaks.incrementAndGet());
        ClaimHandle handle = backend.breakHolds(
                name,
                new LockOperation.BreakHolds(id, client.holder(), reason, token),
                (from, told) -> done.complete(told));
        ClaimUpdate update = ClaimWaits.awaitUpdate(client.deadline(), done, handle.driver());
        handle.driver().awaitDelivery(); // the same answer ends this client's own holds
        handle.driver().forget(handle);
        if (update instanceof ClaimUpdate.Failed failed) {
            throw LockFailureTranslator.about("name=" + name.value(), failed.why());
        }
        if (update == null) {
            LockException cause = ClaimWaits.recentFailure(client, handle.driver());
            String rest = "; the lock may have been broken, or may still be. name=" + name.value();
            throw new OutcomeUnknownException(ClaimWaits.unconfirmed("the break", rest, cause), cause);
        }
        return !(update instanceof ClaimUpdate.Done result && result.heldBack());
    }

    /** During a recall the lock may go to an earlier waiter, and the break is not meant for that one. */
    private boolean hasPassedOn(LockName name, LockInfo before) {
        String keeper = before.holders().getFirst().session();
        return backend.inspect(name).holders().stream()
                .noneMatch(holder -> holder.isKept() && holder.session().equals(keeper));
    }

    /**
     * Recalls a kept lock before a break, so that the keeper begins no hold on the broken grant. Returns whether the
     * keeper released the lock, which leaves nothing to break.
     */
    private boolean recall(LockName name) {
        AcquireParameters briefly = new AcquireParameters(
                name,
                Demand.exclusive(),
                AcquireOptions.within(Duration.ofMillis(ClaimOrigin.RECALL_MILLIS)),
                LockOperation.WaitMode.QUEUE);
        try {
            Optional<ClientHold> hold = acquirer.unobserved(briefly).start().join();
            hold.ifPresent(ClientHold::close);
            return hold.isPresent();
        } catch (LockException refused) {
            return false; // a user may have the right to break a lock, and not to take it
        }
    }
}
