package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.hold.ClientHold;
import io.locker.hold.HoldChangeSender;
import io.locker.hold.LeakDetectingHold;
import io.locker.internal.store.ValueSwap;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobClient;
import io.locker.protocol.LockOperation;
import io.locker.spi.Capabilities;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Gives jobs access to the locks of a client. */
record ClientJobLocks(LockClient client, ClientBackend backend, JobBacklog backlog) implements JobClient {

    @Override
    public DistributedLock lock(LockName name) {
        return client.lockOfJob(name);
    }

    @Override
    public Optional<Hold> tryShare(LockName name, String purpose) {
        Optional<ClientHold> hold = client.acquirer()
                .unobserved(new AcquireParameters(
                        name,
                        Demand.of(LockMode.SHARED),
                        AcquireOptions.defaults().purpose(purpose),
                        LockOperation.WaitMode.TRY))
                .start()
                .join();
        hold.ifPresent(held -> held.heldGrant().logLoss(false));
        return hold.map(Hold.class::cast);
    }

    @Override
    public Optional<ValueSwap.Reading> readForSwap(LockName name) {
        return backend.readForSwap(name);
    }

    @Override
    public boolean send(LockName name, ValueSwap swap, String text, Duration keepFor) {
        return text.length() <= HoldChangeSender.MAX_VALUE_LENGTH
                && backend.request(name, () -> swap.send(text, keepFor));
    }

    @Override
    public void prepareClaim(LockName name) {
        backend.prepareClaim(name);
    }

    /** A log takes one append at a time anyway, and a test that controls the outages needs requests in one order. */
    @Override
    public void runBeside(Runnable request) {
        if (!backend.hasLockTable() && retriesOutages()) {
            backlog.threads().execute(request);
        }
    }

    @Override
    public Duration requestTimeout() {
        return client.context().requestTimeout();
    }

    @Override
    public List<LockStatus> statusOf(List<LockName> names) {
        return client.statusOf(names);
    }

    @Override
    public boolean expireDeadSessions(LockName name) throws InterruptedException {
        return client.expireDeadSessions(List.of(name));
    }

    @Override
    public Capabilities capabilities() {
        return client.capabilities();
    }

    @Override
    public String holder() {
        return client.context().holder();
    }

    /** A wait with a limit would sit out an outage that only a test can end, whereas one without fails at once. */
    @Override
    public AcquireOptions briefWait() {
        return retriesOutages() ? AcquireOptions.within(requestTimeout()) : AcquireOptions.defaults();
    }

    @Override
    public boolean retriesOutages() {
        return client.context().policies().retriesOutages();
    }

    @Override
    public void logLossOf(Hold hold, boolean logged) {
        if (hold instanceof LeakDetectingHold owned && owned.delegate() instanceof ClientHold own) {
            own.heldGrant().logLoss(logged);
        }
    }

    @Override
    public TimeSource time() {
        return client.context().time();
    }
}
