package io.locker.hold;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.driver.CallDeadline;
import io.locker.driver.ClientContext;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.spi.Capability;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the operations that change a hold, such as attaching a value, and turns the responses into results or failures.
 */
public final class HoldChangeSender {
    /** The maximum length of an attached value, in characters. */
    public static final int MAX_VALUE_LENGTH = 4_000;

    private static final Duration MAX_KEEP_FOR = Duration.ofDays(3650);

    private final ClientContext client;
    private final ClientHold hold;
    private final ReentrantLock changing = new ReentrantLock();

    HoldChangeSender(ClientContext client, ClientHold hold) {
        this.client = client;
        this.hold = hold;
    }

    void attach(String text, Duration keepFor) {
        if (UnicodeValidation.whole("text", text).length() > MAX_VALUE_LENGTH) {
            throw new IllegalArgumentException(
                    "A value must have at most " + MAX_VALUE_LENGTH + " characters. length=" + text.length());
        }
        if (Objects.requireNonNull(keepFor, "keepFor").compareTo(MAX_KEEP_FOR) > 0) {
            throw new IllegalArgumentException(
                    "keepFor must not exceed 3650 days. keepFor=" + DurationText.of(keepFor));
        }
        hold.check();
        // Without a clock a value never expires, which suits only a caller that asks for the maximum.
        boolean untilReplaced =
                keepFor.equals(MAX_KEEP_FOR) && client.capabilities().has(Capability.FIFO);
        if (keepFor.compareTo(Duration.ZERO) > 0 && !untilReplaced) {
            client.requireTime("A value with an expiry time cannot be attached", hold.name());
        }
        LockOperation operation =
                new LockOperation.Attach(hold.handle().id(), text, Math.max(0, keepFor.toNanos() / 1_000));
        answerTo(operation);
    }

    /** Sends a change to the hold. The future completes even if the hold is lost. */
    CompletableFuture<ClaimUpdate> change(LockOperation operation) {
        CompletableFuture<ClaimUpdate> pending = hold.handle().change(operation);
        Loss loss = hold.lifecycle().loss();
        if (loss != null) {
            pending.complete(new ClaimUpdate.Lost(hold.handle().id(), loss.reason(), loss.detail()));
        }
        return pending;
    }

    /** Sends an operation that does not wait for the lock, and waits for the response. */
    public ClaimUpdate answerTo(LockOperation operation) {
        return answerTo(operation, client.deadline());
    }

    ClaimUpdate answerTo(LockOperation operation, CallDeadline deadline) {
        ClaimUpdate update = sendAndAwait(operation, deadline);
        if (update == null) {
            LockException cause = ClaimWaits.recentFailure(client, hold.handle().driver());
            throw new OutcomeUnknownException(ClaimWaits.unconfirmed("the change", ". " + hold.fields(), cause), cause);
        }
        throwIfFailed(update);
        if (update instanceof ClaimUpdate.Lost || update instanceof ClaimUpdate.Released) {
            throw hold.missingAtBackend();
        }
        return update;
    }

    void throwIfFailed(ClaimUpdate update) {
        switch (update) {
            case ClaimUpdate.Failed failed -> throw LockFailureTranslator.about(hold.fields(), failed.why());
            case ClaimUpdate.Refused refused -> throw LockFailureTranslator.refused(hold.name(), refused.refusal());
            case ClaimUpdate.Granted _,
                    ClaimUpdate.Queued _,
                    ClaimUpdate.Busy _,
                    ClaimUpdate.Released _,
                    ClaimUpdate.Withdrawn _,
                    ClaimUpdate.Settled _,
                    ClaimUpdate.Converted _,
                    ClaimUpdate.Lost _,
                    ClaimUpdate.Contended _,
                    ClaimUpdate.Done _ -> {}
        }
    }

    /** Sends one change at a time, because responses do not identify their request. */
    private @Nullable ClaimUpdate sendAndAwait(LockOperation operation, CallDeadline deadline) {
        if (!client.time().take(deadline.at(), changing)) {
            throw new BackendUnavailableException(
                    "The change was not sent in time, because an earlier one is still awaiting its response. "
                            + hold.fields(),
                    null);
        }
        try {
            return ClaimWaits.awaitUpdate(
                    deadline, change(operation), hold.handle().driver());
        } finally {
            changing.unlock();
        }
    }
}
