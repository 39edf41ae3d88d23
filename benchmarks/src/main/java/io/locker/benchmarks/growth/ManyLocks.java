package io.locker.benchmarks.growth;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.benchmarks.growth.Operation.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;

/** The operations that are applied once to each of many locks. */
final class ManyLocks {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final AcquireOptions BRIEFLY = AcquireOptions.within(Duration.ofMillis(200));
    private static final int PAGE = 100;

    static final List<Operation> OPERATIONS = List.of(
            onFree("acquire", (client, name) -> client.lock(name).acquire()),
            onFree("reentrant-lock", (client, name) -> locked(client.reentrantLock(name))),
            onFree("job", (client, name) -> client.job(name).runOncePer(HOUR, hold -> {})),
            onFree("single-flight", (client, name) -> client.singleFlight(name).get(() -> name)),
            onFree("election", (client, name) -> client.election(name).join("a").awaitLeadership(HOUR)),
            new Operation("shards", ManyLocks::shards),
            onHeld("release", Hold::close),
            onHeld("attach", hold -> hold.attach("value", Duration.ZERO)),
            onHeld("convert", hold -> hold.upgrade().downgrade(LockMode.SHARED).check()),
            onBusy("try", (client, name) -> client.lock(name).tryAcquire()),
            onBusy("inspect", (client, name) -> client.lock(name).inspect()),
            onBusy("break", (client, name) -> client.lock(name).breakHolds("measured")),
            onAll(
                    "time-out",
                    (client, stage) -> stage.timeOut(
                            index -> client.lock(stage.name(index)).acquireAsync(BRIEFLY))),
            onAll("names", ManyLocks::readPages),
            onAll("inspect-all", (client, stage) -> client.inspectAll(names(stage))),
            onAll("status-of", (client, stage) -> client.statusOf(names(stage))),
            onAll("for-each-status", (client, stage) -> client.forEachStatus(stage.name(), status -> {})),
            onAll("expire-dead-sessions", (client, stage) -> client.expireDeadSessions(names(stage))),
            new Operation("close", ManyLocks::close));

    private ManyLocks() {}

    private interface NameCall {
        Object run(Locker client, String name) throws Exception;
    }

    private interface StageCall {
        void run(Locker client, Stage stage) throws Exception;
    }

    private interface HoldCall {
        void run(Hold hold) throws Exception;
    }

    private static Operation onFree(String name, NameCall call) {
        return new Operation(name, stage -> forEachName(stage, call));
    }

    private static Operation onBusy(String name, NameCall call) {
        return new Operation(name, stage -> {
            holdAll(stage.client(), stage);
            return forEachName(stage, call);
        });
    }

    private static Operation onAll(String name, StageCall call) {
        return new Operation(name, stage -> {
            holdAll(stage.client(), stage);
            Locker client = stage.client();
            return () -> call.run(client, stage);
        });
    }

    private static Operation onHeld(String name, HoldCall call) {
        return new Operation(name, stage -> {
            List<Hold> holds = holdAll(stage.client(), stage);
            return () -> {
                for (Hold hold : holds) {
                    call.run(hold);
                }
            };
        });
    }

    private static Work forEachName(Stage stage, NameCall call) throws InterruptedException {
        Locker client = stage.client();
        return () -> {
            for (String name : stage.each(stage::name)) {
                stage.keep(call.run(client, name));
            }
        };
    }

    private static List<Hold> holdAll(Locker client, Stage stage) {
        return stage.hold(index -> client.lock(stage.name(index)).update().acquireAsync());
    }

    private static List<LockName> names(Stage stage) {
        return stage.each(index -> new LockName(stage.name(index)));
    }

    @SuppressWarnings("LockNotBeforeTry") // closing the client releases the lock
    private static Lock locked(Lock lock) {
        lock.lock();
        return lock;
    }

    private static void readPages(Locker client, Stage stage) {
        List<LockName> page = client.names(stage.name(), "", PAGE);
        while (page.size() == PAGE) {
            page = client.names(stage.name(), page.get(PAGE - 1).value(), PAGE);
        }
    }

    private static Work close(Stage stage) throws InterruptedException {
        Locker client = stage.client();
        holdAll(client, stage);
        return client::close;
    }

    private static Work shards(Stage stage) throws InterruptedException {
        Locker client = stage.client();
        CountDownLatch missing = new CountDownLatch(stage.size());
        return () -> {
            stage.keep(client.shards(stage.name(), stage.size()).join("a", new ShardListener() {
                @Override
                public void gained(OwnedShard shard) {
                    missing.countDown();
                }

                @Override
                public void lost(OwnedShard shard) {}
            }));
            missing.await();
        };
    }
}
