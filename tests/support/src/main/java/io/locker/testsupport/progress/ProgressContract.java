package io.locker.testsupport.progress;

import static io.locker.api.LockMode.EXCLUSIVE;
import static io.locker.api.LockMode.SHARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The promise of progress, which every backend must keep: a dead holder is passed, time limits never stop all work,
 * every claim gets its turn, and the lock is back when the backend is. The tests await conditions. The simulation
 * checks the ratios and the bounds of time.
 */
public abstract class ProgressContract {
    private static final Duration NEAR = Duration.ofMillis(1);
    private static final Duration USUAL = Duration.ofMillis(5);
    private static final Duration FAR = Duration.ofMillis(40);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration JOB_INTERVAL = Duration.ofMillis(200);

    private final List<DistantClient> clients = new ArrayList<>();

    /** Constructor for subclasses to call. */
    protected ProgressContract() {}

    /**
     * Opens a client. All clients of a test share one backend.
     *
     * @param options the options of the client
     * @param roundTrip the time to add to each request
     * @return the client, which the contract closes
     */
    protected abstract DistantClient open(LockerOptions options, Duration roundTrip);

    /**
     * Returns the lease of the holders that the tests cut off.
     *
     * @return 2 seconds by default
     */
    protected Duration lease() {
        return Duration.ofSeconds(2);
    }

    /**
     * Returns the number of clients that compete.
     *
     * @return 16 by default
     */
    protected int crowdSize() {
        return 16;
    }

    /**
     * Makes a client look dead to the backend, while its locks stay. By default, it only falls silent.
     *
     * @param client the client
     */
    protected void kill(DistantClient client) {
        client.cutOff().run();
    }

    @AfterEach
    final void closeClients() {
        clients.forEach(DistantClient::close);
        clients.clear();
    }

    @Test
    final void clientsThatLiveForOneCallGetTheLockOfADeadHolder() throws InterruptedException {
        String name = "progress/" + UUID.randomUUID();
        DistantClient holder = client(LockerOptions.defaults().withLease(lease()), NEAR);
        Hold dead = holder.locker().lock(name).acquire();
        kill(holder);

        Await.until(Await.EVENTUALLY, "a client has got the lock in its only call", () -> runJob(name, dead));
    }

    /** Does what a job does that must not wait, and returns whether it ran. */
    private boolean runJob(String name, Hold earlier) {
        try (DistantClient client = open(LockerOptions.defaults(), USUAL)) {
            DistributedLock lock = client.locker().lock(name);
            Optional<Hold> hold = lock.tryAcquire();
            if (hold.isEmpty() && client.locker().expireDeadSessions(List.of(lock.name()))) {
                hold = lock.tryAcquire();
            }
            assertThat(hold.isPresent() && earlier.isValid())
                    .as("both holds are valid")
                    .isFalse();
            hold.ifPresent(Hold::close);
            Await.letPass(JOB_INTERVAL);
            return hold.isPresent();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The job was interrupted.", e);
        }
    }

    /**
     * Both crowds run at the same time, so a busy machine slows them alike. The limit is half of the time that a
     * patient caller waits, which makes most timed calls end in the queue at any speed. The simulation judges their
     * share.
     */
    @Test
    @Tag("slow")
    final void timedCallersKeepGettingTheLock() throws InterruptedException {
        List<DistantClient> all = clients(crowdSize(), USUAL);
        try (Crowd patient = new Crowd();
                Crowd timed = new Crowd()) {
            all.forEach(client -> patient.add(patient.lockOf(client, EXCLUSIVE), () -> Await.SOON, PAUSE));
            patient.awaitMoreHolds(all.size());
            long start = System.nanoTime();
            int warmUp = patient.holds();
            patient.awaitMoreHolds(all.size());
            Supplier<Duration> limit =
                    () -> Duration.ofNanos((System.nanoTime() - start) / (patient.holds() - warmUp) * all.size() / 2);
            Hold first = timed.lockOf(client(LockerOptions.defaults(), NEAR), EXCLUSIVE)
                    .acquire();
            all.forEach(client -> timed.add(timed.lockOf(client, EXCLUSIVE), limit, PAUSE));
            patient.awaitMoreHolds(all.size());
            first.close();
            timed.awaitMoreHolds(2 * all.size());
        }
    }

    @ParameterizedTest(name = "{0} beside {1}")
    @CsvSource({"EXCLUSIVE, SHARED", "SHARED, SHARED", "EXCLUSIVE, EXCLUSIVE"})
    final void aDistantClientGetsItsTurnBesideNearOnesThatNeverStop(LockMode distant, LockMode near) {
        DistantClient far = client(LockerOptions.defaults(), FAR);
        assumeTrue(far.locker().capabilities().has(Capability.FIFO), "The backend has no queue.");
        try (Crowd crowd = new Crowd()) {
            for (DistantClient client : clients(near == SHARED ? crowdSize() / 2 : 1, NEAR)) {
                crowd.add(crowd.lockOf(client, near), () -> Await.SOON, near == SHARED ? PAUSE : NEAR);
            }
            for (int call = 0; call < 2; call++) {
                crowd.awaitMoreHolds(crowdSize());

                assertThat(crowd.use(crowd.lockOf(far, distant), Await.EVENTUALLY))
                        .isTrue();
            }
        }
    }

    @Test
    final void everyClientGetsTheLockAgainAfterALongOutage() throws InterruptedException {
        LockerOptions options = LockerOptions.defaults().withLease(lease());
        List<DistantClient> all =
                Stream.generate(() -> client(options, USUAL)).limit(4).toList();
        try (Crowd crowd = new Crowd()) {
            List<Hold> witnesses = new ArrayList<>();
            List<AtomicInteger> holds = new ArrayList<>();
            for (DistantClient client : all) {
                witnesses.add(
                        client.locker().lock("progress/" + UUID.randomUUID()).acquire());
                holds.add(crowd.add(crowd.lockOf(client, EXCLUSIVE), () -> Await.SOON, PAUSE));
            }
            crowd.awaitMoreHolds(all.size());
            all.forEach(client -> client.cutOff().run());
            Await.until(
                    Await.EVENTUALLY,
                    "all sessions have ended",
                    () -> witnesses.stream().noneMatch(Hold::isValid));
            holds.forEach(count -> count.set(0));

            all.forEach(client -> client.reconnect().run());

            // The first hold may have begun before the outage.
            Await.until(
                    Await.EVENTUALLY,
                    "each client has had the lock",
                    () -> holds.stream().allMatch(count -> count.get() > 1));
        }
    }

    private List<DistantClient> clients(int count, Duration roundTrip) {
        return Stream.generate(() -> client(LockerOptions.defaults(), roundTrip))
                .limit(count)
                .toList();
    }

    private DistantClient client(LockerOptions options, Duration roundTrip) {
        DistantClient client = open(options, roundTrip);
        clients.add(client);
        return client;
    }
}
