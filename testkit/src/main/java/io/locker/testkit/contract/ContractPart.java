package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockTimeoutException;
import io.locker.testkit.Await;
import io.locker.testkit.contract.LockSubject.Client;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One part of the contract. */
abstract class ContractPart {
    /** A lease that is lost soon when its holder is harmed, and not by a busy machine. */
    static final Duration SHORT_LEASE = Duration.ofSeconds(3);
    /** What a promise in time may be late by. */
    static final Duration GRACE = Duration.ofSeconds(2);

    abstract ContractFixture fixture();

    final DistributedLock lockOf(Client client) {
        return client.lock(fixture().name());
    }

    /** Acquires a lock that is to be had soon. */
    static Hold take(DistributedLock lock) throws InterruptedException {
        try {
            return lock.acquire(within(Await.SOON));
        } catch (LockTimeoutException late) {
            throw new Await.OutOfTime("Timed out acquiring the lock. " + late.getMessage(), late);
        }
    }

    final Hold take(Client client) throws InterruptedException {
        return take(lockOf(client));
    }

    /** Returns holders that a client has asked a service for. It shows none if the answer took more than a second. */
    static List<LockInfo.Holder> answered(List<LockInfo.Holder> holders) {
        if (holders.isEmpty()) {
            throw new Await.OutOfTime("The client timed out querying the holders of the lock.", null);
        }
        return holders;
    }

    /** Acquires on another thread. */
    final CompletableFuture<Hold> takeLater(Client client) {
        return fixture().start(() -> take(client));
    }

    /** Lets a client stand in the queue of the test's lock, behind those that stand there already. */
    final CompletableFuture<Hold> queueUp(Client client, int waitersBefore) {
        CompletableFuture<Hold> turn = lockOf(client).acquireAsync();
        fixture().awaitWaiters(client, waitersBefore + 1);
        return turn;
    }
}
