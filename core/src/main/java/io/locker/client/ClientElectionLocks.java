package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockObserver;
import io.locker.driver.ClientContext;
import io.locker.election.ElectionLocks;
import io.locker.hold.LeakDetectingHold;
import io.locker.protocol.LockOperation;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Demand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Connects elections to a client. */
record ClientElectionLocks(ClientContext client, ClientBackend backend, Acquirer acquirer, ClaimReporter reporter)
        implements ElectionLocks {
    @Override
    public Turn enqueue(LockName name, AcquireOptions options) {
        AcquireAttempt attempt = acquirer.attempt(
                new AcquireParameters(name, Demand.of(LockMode.UPDATE), options, LockOperation.WaitMode.QUEUE)
                        .asCandidate()
                        .ofGroup(name));
        CompletableFuture<Hold> granted = new CompletableFuture<>();
        attempt.whenDone(Runnable::run, (hold, failure) -> {
            if (failure == null && hold.isPresent()) {
                granted.complete(LeakDetectingHold.of(hold.get()));
            } else {
                granted.completeExceptionally(failure == null ? new TimeoutException() : failure);
            }
        });
        acquirer.startInBackground(attempt);
        return new Turn(granted, attempt::cancel, attempt::lastFailure);
    }

    @Override
    public List<LockInfo> inspectAll(List<LockName> names) {
        return names.size() == 1 ? List.of(backend.inspect(names.get(0))) : backend.inspectAll(names);
    }

    @Override
    public TimeSource threadTime() {
        return client.policies().threadTime();
    }

    @Override
    public boolean isClosed() {
        return client.isClosed();
    }

    @Override
    public String holder() {
        return client.holder();
    }

    @Override
    public void notifyObservers(Consumer<LockObserver> event) {
        reporter.notifyObservers(event);
    }
}
