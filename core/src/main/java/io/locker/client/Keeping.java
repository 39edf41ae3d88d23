package io.locker.client;

import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.hold.ClientHold;
import io.locker.hold.HoldContext;
import io.locker.statemachine.Grant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Connects a {@link KeptLock} with the {@link ClientHold} of its grant, which does not know that it is kept.
 *
 * @param stop ends the keeping, and does not block
 * @param firstReturn completes when the first borrower gives the grant back
 */
record Keeping(Runnable stop, CompletableFuture<Optional<Loss.Reason>> firstReturn) {

    /** Returns a context in which a waiter or a loss ends the keeping before the hold reports it. */
    HoldContext contextFrom(HoldContext ordinary) {
        return ordinary.with(new HoldContext.GrantListener() {
            @Override
            public void contended(LockName name, Grant grant) {
                ordinary.listener().contended(name, grant);
                stop.run();
            }

            @Override
            public void beforeLoss() {
                ordinary.listener().beforeLoss();
                stop.run();
            }
        });
    }

    /** Returns the outcome of a borrower's hold, which ends when it gives the grant back or when the grant ends. */
    static CompletableFuture<Optional<Loss.Reason>> outcome(
            CompletableFuture<Optional<Loss.Reason>> returned, ClientHold grant) {
        return returned.applyToEither(grant.outcome(), first -> first);
    }
}
