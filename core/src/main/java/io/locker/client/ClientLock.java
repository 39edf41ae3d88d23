package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Ticket;
import io.locker.driver.ClientContext;
import io.locker.driver.ClientThreads;
import io.locker.driver.RecentBreaks;
import io.locker.hold.AcquireOptionValidation;
import io.locker.hold.ClaimWaits;
import io.locker.hold.UnicodeValidation;
import io.locker.internal.store.PausableLock;
import io.locker.internal.work.InterruptSwitch;
import io.locker.internal.work.WorkRunner;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Demand;
import io.locker.views.JucLock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.UnaryOperator;

/** A lock in one mode. */
final class ClientLock implements DistributedLock, InterruptSwitch, PausableLock {
    private final Services services;
    private final LockName name;
    private final LockMode mode;
    private final UnaryOperator<AcquireParameters> label;

    /** What the locks of one client share. */
    record Services(
            Acquirer acquirer,
            BlockingAcquirer blocking,
            ClientBackend backend,
            HoldBreaker breaker,
            ClientContext client) {

        ClientThreads threads() {
            return client.threads();
        }
    }

    ClientLock(Services services, LockName name, LockMode mode) {
        this(services, name, mode, UnaryOperator.identity());
    }

    /** Returns an exclusive lock whose claims observers see as those of a job. */
    static ClientLock ofJob(Services services, LockName name) {
        return new ClientLock(services, name, LockMode.EXCLUSIVE, AcquireParameters::ofJob);
    }

    /** Returns a lock whose claims observers see under the name of a shard group. */
    static ClientLock ofGroup(Services services, LockName group, LockName name, LockMode mode) {
        return new ClientLock(services, name, mode, request -> request.ofGroup(group));
    }

    private ClientLock(Services services, LockName name, LockMode mode, UnaryOperator<AcquireParameters> label) {
        this.label = label;
        this.services = services;
        this.name = name;
        this.mode = mode;
    }

    RecentBreaks breaks() {
        return services.breaker().recent();
    }

    @Override
    public LockName name() {
        return name;
    }

    @Override
    public LockMode mode() {
        return mode;
    }

    @Override
    public DistributedLock shared() {
        return new ClientLock(services, name, LockMode.SHARED);
    }

    @Override
    public DistributedLock update() {
        return new ClientLock(services, name, LockMode.UPDATE);
    }

    private AcquireParameters target(AcquireOptions options, LockOperation.WaitMode waitMode) {
        AcquireParameters target = new AcquireParameters(
                name, Demand.of(mode), AcquireOptionValidation.check(options, waitMode), waitMode);
        return label.apply(target);
    }

    @Override
    public Hold acquire(AcquireOptions options) throws InterruptedException {
        ClaimWaits.throwIfInterrupted();
        return services.blocking.acquire(target(options, LockOperation.WaitMode.QUEUE));
    }

    @Override
    public Optional<Hold> tryAcquire(AcquireOptions options) {
        return services.blocking.tryAcquire(target(options, LockOperation.WaitMode.TRY));
    }

    @Override
    public CompletableFuture<Hold> acquireAsync(AcquireOptions options) {
        return services.acquirer.acquireAsync(target(options, LockOperation.WaitMode.QUEUE));
    }

    @Override
    public Ticket takeTicket(AcquireOptions options) {
        return services.acquirer.takeTicket(target(options, LockOperation.WaitMode.TICKET));
    }

    @Override
    public <R> R call(AcquireOptions options, Body<R> body) throws Exception {
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(body, "body");
        Hold hold = acquire(options);
        return WorkRunner.runAndRelease(List.of(hold), options.interruptOnLoss(), () -> body.run(hold), hold::close);
    }

    @Override
    public void turnOffInterruptOnLoss() {
        services.client.turnOffInterruptOnLoss();
    }

    @Override
    public LockInfo inspect() {
        return services.backend.inspect(name);
    }

    @Override
    public Duration remainingPause() {
        return services.backend.remainingPause(name);
    }

    @Override
    public LockInfo breakHolds(String reason) {
        checkReason(reason);
        return services.breaker.breakHolds(name, reason);
    }

    @Override
    public Optional<LockInfo> breakHolds(String reason, FencingToken token) {
        checkReason(reason);
        return services.breaker.breakHolds(name, reason, Objects.requireNonNull(token, "token"));
    }

    private void checkReason(String reason) {
        if (UnicodeValidation.whole("reason", reason).isBlank()) {
            throw new IllegalArgumentException(
                    "The reason for breaking a lock must not be blank. name=" + name.value());
        }
        if (reason.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("The reason for breaking a lock must be one line, without control"
                    + " characters. name=" + name.value());
        }
    }

    @Override
    public Lock asJucLock() {
        return new JucLock(this, AcquireOptions.defaults(), services.threads()::isCallbackThread);
    }

    @Override
    public Lock asJucLock(AcquireOptions options) {
        return new JucLock(this, checkViewOptions(name, options), services.threads()::isCallbackThread);
    }

    /** Returns the options if a {@link Lock}, whose methods determine how to wait, can honor them. */
    static AcquireOptions checkViewOptions(LockName name, AcquireOptions options) {
        AcquireOptionValidation.check(options, LockOperation.WaitMode.QUEUE);
        if (options.waitAtMost().isPresent() || !options.waiting().isQueue()) {
            throw new IllegalArgumentException(
                    "The options of a Lock must not set waitAtMost or polling; use tryLock with a timeout. name="
                            + name.value());
        }
        return options;
    }

    @Override
    public ReadWriteLock asJucReadWriteLock() {
        ClientLock exclusive = new ClientLock(services, name, LockMode.EXCLUSIVE);
        return new JucLock(exclusive, AcquireOptions.defaults(), services.threads()::isCallbackThread).withReadLock();
    }

    @Override
    public String toString() {
        return "DistributedLock[name=" + name.value() + " mode=" + mode + "]";
    }
}
