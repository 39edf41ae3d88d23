package io.locker.benchmarks.growth;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.benchmarks.growth.Operation.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** The operations of many holders or waiters of one lock. */
final class CrowdedLock {
    private static final AcquireOptions BRIEFLY = AcquireOptions.within(Duration.ofMillis(500));

    static final List<Operation> OPERATIONS = List.of(
            serve("serve-exclusive", LockMode.EXCLUSIVE, Hold::close),
            serve("serve-update", LockMode.UPDATE, Hold::close),
            serve("serve-upgrading", LockMode.UPDATE, hold -> hold.upgrade().close()),
            serve(
                    "serve-downgrading",
                    LockMode.EXCLUSIVE,
                    hold -> hold.downgrade(LockMode.SHARED).close()),
            new Operation("serve-permits", CrowdedLock::servePermits),
            new Operation("serve-shared", CrowdedLock::serveShared),
            new Operation("merge", CrowdedLock::merge),
            behindHolder("queue-exclusive", LockMode.EXCLUSIVE, (lock, stage) -> stage.queue(i -> lock.acquireAsync())),
            behindHolder("queue-shared", LockMode.SHARED, (lock, stage) -> stage.queue(i -> lock.acquireAsync())),
            behindHolder("time-out-exclusive", LockMode.EXCLUSIVE, CrowdedLock::timeOut),
            behindHolder("time-out-shared", LockMode.SHARED, CrowdedLock::timeOut),
            cancel("cancel-exclusive", LockMode.EXCLUSIVE),
            cancel("cancel-shared", LockMode.SHARED),
            ofReaders("inspect-readers", (lock, holds) -> lock.inspect()),
            ofReaders("break-readers", (lock, holds) -> lock.breakHolds("measured")),
            ofReaders("release-readers", (lock, holds) -> releaseAll(holds)),
            ofReaders("release-readers-in-turn", (lock, holds) -> holds.forEach(Hold::close)),
            behindHolder(
                    "take-tickets",
                    LockMode.EXCLUSIVE,
                    (lock, stage) -> stage.keep(stage.each(i -> lock.takeTicket()))));

    private CrowdedLock() {}

    private interface Call<T> {
        void run(DistributedLock lock, T subject) throws Exception;
    }

    private interface Turn {
        void take(Hold hold) throws Exception;
    }

    private static DistributedLock lock(Stage stage, LockMode mode) throws InterruptedException {
        DistributedLock lock = stage.client().lock(stage.name());
        return switch (mode) {
            case EXCLUSIVE -> lock;
            case UPDATE -> lock.update();
            case SHARED -> lock.shared();
        };
    }

    private static Hold block(Stage stage) throws InterruptedException {
        return stage.keep(lock(stage, LockMode.EXCLUSIVE).acquire());
    }

    private static Operation serve(String name, LockMode mode, Turn turn) {
        return new Operation(name, stage -> {
            Hold first = block(stage);
            DistributedLock lock = lock(stage, mode);
            return serve(first, stage.queue(index -> lock.acquireAsync()), turn);
        });
    }

    private static Work servePermits(Stage stage) throws InterruptedException {
        Hold first = stage.client().semaphore(stage.name(), 1).acquire(1);
        Locker client = stage.client();
        return serve(
                first,
                stage.queue(index -> client.semaphore(stage.name(), 1).acquireAsync(1, AcquireOptions.defaults())),
                Hold::close);
    }

    private static Work serve(Hold first, List<CompletableFuture<Hold>> queue, Turn turn) {
        BlockingQueue<CompletableFuture<Hold>> done = new LinkedBlockingQueue<>();
        for (CompletableFuture<Hold> waiter : queue) {
            CompletableFuture<?> _ = waiter.whenComplete((hold, failure) -> done.add(waiter));
        }
        return () -> {
            first.close();
            for (int i = 0; i < queue.size(); i++) {
                turn.take(done.take().join());
            }
        };
    }

    private static Work serveShared(Stage stage) throws InterruptedException {
        Hold first = block(stage);
        DistributedLock lock = lock(stage, LockMode.SHARED);
        List<CompletableFuture<Hold>> queue = stage.queue(index -> lock.acquireAsync());
        return () -> {
            first.close();
            Stage.join(queue);
        };
    }

    private static Work merge(Stage stage) throws InterruptedException {
        MergeOptions<String, String> options = MergeOptions.text().mostWaiting(stage.size());
        MergePoint<String, String> point = stage.client().mergePoint(stage.name(), options, all -> all.settleAll("ok"));
        return () -> Stage.join(stage.each(index -> point.submitAsync("add")));
    }

    private static Operation behindHolder(String name, LockMode mode, Call<Stage> call) {
        return new Operation(name, stage -> {
            block(stage);
            DistributedLock lock = lock(stage, mode);
            return () -> call.run(lock, stage);
        });
    }

    private static void timeOut(DistributedLock lock, Stage stage) {
        stage.timeOut(index -> lock.acquireAsync(BRIEFLY));
    }

    /** The try at the end returns once the backend has the withdrawals. */
    private static Operation cancel(String name, LockMode mode) {
        return new Operation(name, stage -> {
            block(stage);
            DistributedLock lock = lock(stage, mode);
            List<CompletableFuture<Hold>> queue = stage.queue(index -> lock.acquireAsync());
            return () -> {
                queue.forEach(waiter -> waiter.cancel(false));
                lock.tryAcquire().ifPresent(Hold::close);
            };
        });
    }

    private static Operation ofReaders(String name, Call<List<Hold>> call) {
        return new Operation(name, stage -> {
            Hold first = block(stage);
            DistributedLock lock = lock(stage, LockMode.SHARED);
            List<CompletableFuture<Hold>> queue = stage.queue(index -> lock.acquireAsync());
            first.close();
            List<Hold> holds = Stage.join(queue);
            return () -> call.run(lock, holds);
        });
    }

    private static void releaseAll(List<Hold> holds) {
        Stage.join(holds.stream().map(Hold::releaseAsync).toList());
    }
}
