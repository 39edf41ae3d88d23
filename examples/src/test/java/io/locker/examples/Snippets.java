package io.locker.examples;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LockName;
import io.locker.api.MultiHold;
import io.locker.api.SingleFlight;
import java.util.List;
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
}
