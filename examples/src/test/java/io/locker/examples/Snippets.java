package io.locker.examples;

import static io.locker.api.Liveness.ALIVE;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.MultiHold;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.OwnedShard;
import io.locker.api.ShardGroup;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import io.locker.api.SingleFlight;
import io.locker.guards.jdbc.JdbcGuard;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The right lines that the guides show beside wrong ones. They are compiled, and not run. */
abstract class Snippets {

    interface Reports {
        void sendAll();
    }

    interface Shop {
        void sell();
    }

    abstract void ship();

    abstract void ship(Hold hold);

    abstract void move();

    abstract boolean tryWork();

    void passTheHoldOn(DistributedLock lock) throws InterruptedException {
        // region pass-hold
        lock.run(hold -> ship(hold));
        // endregion
    }

    void keepTheClient(Locker locker, String name, LockedAction<RuntimeException> work) throws InterruptedException {
        // region one-client
        locker.lock(name).run(work);
        // endregion
    }

    void takeTheLock(Locker locker) throws InterruptedException {
        // region take-lock
        locker.lock("orders/42").run(hold -> ship());
        // endregion
    }

    @SuppressWarnings("try") // the body needs the locks, and not their holds
    void takeBothLocks(Locker locker, String from, String to) throws InterruptedException {
        // region no-deadlock
        try (MultiHold both = locker.all(from, to).acquire()) {
            move();
        }
        // endregion
    }

    void lockAroundTheTransaction(DistributedLock lock, Shop shop) throws InterruptedException {
        // region around-bean
        lock.run(hold -> shop.sell());
        // endregion
    }

    void watchAfterAFailedTry(Locker locker, List<LockName> names) throws InterruptedException {
        // region short-lived
        if (!tryWork() && locker.expireDeadSessions(names)) tryWork();
        // endregion
    }

    void letTheLockBeKept(DistributedLock lock, LockedAction<RuntimeException> work) throws InterruptedException {
        // region kept
        lock.run(work);
        // endregion
    }

    Optional<Hold> recallAKeptLock(DistributedLock lock) throws InterruptedException {
        // region recall
        Optional<Hold> mine = lock.tryAcquire();
        // endregion
        return mine;
    }

    boolean askWhetherAHolderLives(LockStatus status, LockInfo.Holder holder) {
        // region alive
        boolean alive = status.liveness(holder) == ALIVE;
        // endregion
        return alive;
    }

    Hold nameATemplate(DistributedLock lock, AcquireOptions options) throws InterruptedException {
        // region template
        return lock.acquire(options.nameTemplate("orders/{id}"));
        // endregion
    }

    JdbcGuard guardAHandler() {
        // region handler-guard
        JdbcGuard guard = new JdbcGuard("handler_guard");
        // endregion
        return guard;
    }

    void doTheWorkInTheJob(Reports reports) {
        // region work-in-job
        reports.sendAll();
        // endregion
    }

    SingleFlight<String> keepTenantsApart(Locker locker, String tenant) {
        // region tenant
        var flight = locker.singleFlight("report/" + tenant);
        // endregion
        return flight;
    }

    void writeAsTheLeader(Leadership leadership, BiConsumer<String, Hold> billing, String invoice) {
        // region leader-writes
        billing.accept(invoice, leadership.hold());
        // endregion
    }

    ShardMember joinUnderAStableName(ShardGroup group, String podName, ShardListener listener) {
        // region member-name
        return group.join(podName, listener);
        // endregion
    }

    abstract static class Consumers implements ShardListener {
        abstract void startConsumer(OwnedShard shard);

        @Override
        // region gained
        public void gained(OwnedShard shard) {
            startConsumer(shard);
        }
        // endregion
    }

    String chooseAVersion() {
        // region version
        String next = UUID.randomUUID().toString();
        // endregion
        return next;
    }

    Optional<String> reportALostResponse(IOException e) {
        // region lost-response
        throw new OutcomeUnknownException("No reply.", e);
        // endregion
    }
}
