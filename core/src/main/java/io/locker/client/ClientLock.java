package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Ticket;
import io.locker.hold.AcquireOptionValidation;
import io.locker.hold.ClaimWaits;
import io.locker.hold.LeakDetectingHold;
import io.locker.hold.UnicodeValidation;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Demand;
import io.locker.views.JucLock;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/** A lock on a store, in one mode. */
final class ClientLock implements DistributedLock {
    private final LockClient client;
    private final LockName name;
    private final LockMode mode;

    ClientLock(LockClient client, LockName name, LockMode mode) {
        this.client = client;
        this.name = name;
        this.mode = mode;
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
        return new ClientLock(client, name, LockMode.SHARED);
    }

    @Override
    public DistributedLock update() {
        return new ClientLock(client, name, LockMode.UPDATE);
    }

    private AcquireAttempt acquiring(AcquireOptions options, LockOperation.WaitMode waitMode) {
        return new AcquireAttempt(client, target(options, waitMode));
    }

    private AcquireParameters target(AcquireOptions options, LockOperation.WaitMode waitMode) {
        return new AcquireParameters(name, Demand.of(mode), AcquireOptionValidation.check(options, waitMode), waitMode);
    }

    @Override
    public Hold acquire(AcquireOptions options) throws InterruptedException {
        ClaimWaits.throwIfInterrupted();
        return Objects.requireNonNull(
                client.keptLocks().acquire(target(options, LockOperation.WaitMode.QUEUE), AcquireAttempt::awaitHold));
    }

    @Override
    public Optional<Hold> tryAcquire(AcquireOptions options) {
        AcquireParameters target = target(options, LockOperation.WaitMode.TRY);
        return Optional.ofNullable(
                client.keptLocks().acquire(target, attempt -> attempt.join().orElse(null)));
    }

    @Override
    public CompletableFuture<Hold> acquireAsync(AcquireOptions options) {
        return client.acquireAsync(acquiring(options, LockOperation.WaitMode.QUEUE));
    }

    @Override
    public Ticket takeTicket(AcquireOptions options) {
        AcquireAttempt acquiring = acquiring(options, LockOperation.WaitMode.TICKET);
        CompletableFuture<Hold> turn = client.promise(acquiring);
        acquiring.start();
        return new ClientTicket(acquiring, client.threads(), client.number(acquiring), turn);
    }

    @Override
    public <R> R call(AcquireOptions options, Body<R> body) throws Exception {
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(body, "body");
        try (Hold hold = acquire(options)) {
            R result;
            try {
                result = body.run(hold);
            } catch (Exception e) {
                if (!hold.isValid()
                        && !(e instanceof LockException)
                        && ordinary(hold) instanceof LeakDetectingHold lost) {
                    throw new LockLostException(lost.loss(), null, e);
                }
                throw e;
            }
            if (!hold.isValid() && ordinary(hold) instanceof LeakDetectingHold lost && !lost.wasReleased()) {
                throw new LockLostException(lost.loss(), result, null);
            }
            return result;
        }
    }

    private static @Nullable Hold ordinary(Hold hold) {
        return hold instanceof KeptHold kept ? kept.toOrdinary() : hold;
    }

    @Override
    public LockInfo inspect() {
        return client.inspect(name);
    }

    @Override
    public LockInfo breakHolds(String reason) {
        checkReason(reason);
        return client.breakHolds(name, reason);
    }

    @Override
    public Optional<LockInfo> breakHolds(String reason, FencingToken token) {
        checkReason(reason);
        return client.breakHolds(name, reason, Objects.requireNonNull(token, "token"));
    }

    private void checkReason(String reason) {
        if (UnicodeValidation.whole("reason", reason).isBlank()) {
            throw new IllegalArgumentException(
                    "The reason for breaking a lock must not be blank. name=" + name.value());
        }
    }

    @Override
    public Lock asJucLock() {
        return new JucLock(this, AcquireOptions.defaults(), client.threads()::isCallbackThread);
    }

    @Override
    public Lock asJucLock(AcquireOptions options) {
        AcquireOptionValidation.check(options, LockOperation.WaitMode.QUEUE);
        if (options.waitAtMost().isPresent() || !options.waiting().isQueue()) {
            throw new IllegalArgumentException(
                    "The options of a Lock must not set waitAtMost or polling; use tryLock with a timeout. name="
                            + name.value());
        }
        return new JucLock(this, options, client.threads()::isCallbackThread);
    }

    @Override
    public ReadWriteLock asJucReadWriteLock() {
        return JucLock.readWrite(new ClientLock(client, name, LockMode.EXCLUSIVE), client.threads()::isCallbackThread);
    }

    @Override
    public String toString() {
        return "DistributedLock[name=" + name.value() + " mode=" + mode + "]";
    }
}
