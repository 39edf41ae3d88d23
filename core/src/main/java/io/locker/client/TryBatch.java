package io.locker.client;

import io.locker.driver.CallDeadline;
import io.locker.driver.ClaimBatch;
import io.locker.driver.ClaimHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Tries of different locks, whose requests are sent together. */
final class TryBatch {
    private final List<AcquireAttempt> tries;
    private final CompletableFuture<?> ended;

    /** Creates a batch of attempts that have not started. */
    TryBatch(List<AcquireAttempt> tries) {
        this.tries = tries;
        ended = CompletableFuture.allOf(
                tries.stream().map(AcquireAttempt::ended).toArray(CompletableFuture<?>[]::new));
    }

    /** Returns a future that completes, possibly under a driver's mutex, when each try has a result or has failed. */
    CompletableFuture<?> ended() {
        return ended;
    }

    /**
     * Starts the tries. If one fails at once, as when no session can be opened, the later ones fail with it. Their
     * deadline is taken once the session is open, because the opening has a request timeout of its own.
     */
    void send(Supplier<CallDeadline> newDeadline) {
        List<ClaimHandle> sent = new ArrayList<>();
        RuntimeException failure = null;
        for (AcquireAttempt attempt : tries) {
            try {
                ClaimHandle claim = failure == null ? attempt.submit() : null;
                if (claim != null) {
                    sent.add(claim);
                }
            } catch (RuntimeException e) {
                failure = e;
            }
            if (failure != null) {
                attempt.fail(failure);
            }
        }
        CallDeadline deadline = newDeadline.get();
        ClaimBatch.drive(sent, ended::isDone, deadline::isTooLateToSend);
        tries.forEach(attempt -> attempt.endAt(deadline));
    }
}
