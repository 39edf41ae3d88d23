package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.api.Ticket;
import io.locker.memory.MemoryLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.PauseFreeTime;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how a new client tells dead holders from live ones, on the backends where it has to watch them. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
final class DeadSessionWaitTest {
    private static final TimeSource TIME = PauseFreeTime.INSTANCE;
    private static final Duration SHORT_LEASE = Duration.ofSeconds(2);

    /** The lease needs no heartbeat during a test. */
    private static final Duration LONG_LEASE = Duration.ofHours(10);

    private static final List<LockName> JOB = List.of(new LockName("job"));

    private final List<Client> clients = new ArrayList<>();

    static Stream<Named<LockSubject>> backends() {
        return Stream.concat(withoutClock(), Stream.of(Named.of("log with a clock", on(new MemoryLog(TIME)))));
    }

    static Stream<Named<LockSubject>> withoutClock() {
        return Stream.of(
                Named.of("log", on(MemoryLog.withoutTime(TIME))),
                Named.of("store", new VersionedLockSubject(new MemoryVersionedServer(TIME))));
    }

    private static LockSubject on(MemoryLog log) {
        return new LogLockSubject(options -> log.open());
    }

    private Client client(LockSubject backend, Duration lease) {
        Client client = backend.open(LockerOptions.defaults().withTime(TIME).withLease(lease));
        clients.add(client);
        return client;
    }

    @AfterEach
    void closeClients() {
        clients.forEach(client -> client.faults().reconnect());
        clients.forEach(client -> client.locker().close());
    }

    @ParameterizedTest
    @MethodSource("backends")
    @DetectsKnownFault("C10")
    void aNewClientGetsTheLockDespiteADeadHolderAndADeadWaiter(LockSubject backend) throws Exception {
        Client holder = client(backend, SHORT_LEASE);
        Client waiter = client(backend, SHORT_LEASE);
        Hold lost = holder.lock("job").acquire();
        Ticket _ = waiter.lock("job").takeTicket();
        killAll();
        Client next = client(backend, LONG_LEASE);
        long joinedAt = TIME.nanos();

        assertThat(next.lock("job").tryAcquire()).isEmpty();
        assertThat(next.locker().expireDeadSessions(JOB)).isTrue();

        assertThat(Duration.ofNanos(TIME.nanos() - joinedAt)).isGreaterThanOrEqualTo(SHORT_LEASE);
        assertThat(next.lock("job").tryAcquire().orElseThrow().token()).isGreaterThan(lost.token());
    }

    private void killAll() {
        clients.forEach(client -> client.faults().cutOff());
        long end = TIME.nanos() + SHORT_LEASE.plusMillis(300).toNanos();
        Await.until("the leases have ended", () -> TIME.nanos() - end > 0);
    }

    @ParameterizedTest
    @MethodSource("backends")
    void aLiveHolderOfAPermitDoesNotHideADeadOne(LockSubject backend) throws Exception {
        Hold lost = client(backend, SHORT_LEASE).locker().semaphore("job", 2).acquire(1);
        killAll();
        Hold live = client(backend, Duration.ofSeconds(12))
                .locker()
                .semaphore("job", 2)
                .acquire(1);
        Locker next = client(backend, LONG_LEASE).locker();

        assertThat(next.expireDeadSessions(JOB)).isTrue();

        assertThat(next.semaphore("job", 2).tryAcquire(1)).isPresent();
        assertThat(lost.isValid()).isFalse();
        assertThat(live.release()).isEqualTo(Release.RELEASED);
    }

    @ParameterizedTest
    @MethodSource("backends")
    void expiryLeavesALiveHolderAloneAndDoesNotCheckItsWaiters(LockSubject backend) throws Exception {
        Hold live = client(backend, Duration.ofSeconds(12)).lock("job").acquire();
        Ticket _ = client(backend, LONG_LEASE).lock("job").takeTicket();

        assertThat(client(backend, LONG_LEASE).locker().expireDeadSessions(JOB)).isFalse();

        assertThat(live.release()).isEqualTo(Release.RELEASED);
    }

    @ParameterizedTest
    @MethodSource("withoutClock")
    void aHolderWithALongLeaseSoonShowsThatItIsAlive(LockSubject backend) throws Exception {
        Hold live = client(backend, LONG_LEASE).lock("job").acquire();
        Locker next = client(backend, LONG_LEASE).locker();
        FutureTask<Boolean> foundDead = new FutureTask<>(() -> next.expireDeadSessions(JOB));
        new Thread(foundDead).start();

        assertThat(Await.get(foundDead)).isFalse();

        assertThat(live.release()).isEqualTo(Release.RELEASED);
    }

    @ParameterizedTest
    @MethodSource("withoutClock")
    void aHolderThatReleasesDuringTheWaitIsNotReportedAsDead(LockSubject backend) throws Exception {
        Client holder = client(backend, LONG_LEASE);
        Hold live = holder.lock("job").acquire();
        Locker next = client(backend, LONG_LEASE).locker();
        FutureTask<Boolean> foundDead = new FutureTask<>(() -> next.expireDeadSessions(JOB));
        new Thread(foundDead).start();
        Await.always(Duration.ofMillis(300), "the client waits", () -> !foundDead.isDone());

        live.close();
        holder.locker().close();

        assertThat(Await.get(foundDead)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("withoutClock")
    void anInterruptEndsTheWait(LockSubject backend) throws Exception {
        Hold live = client(backend, LONG_LEASE).lock("job").acquire();
        Locker next = client(backend, LONG_LEASE).locker();

        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> next.expireDeadSessions(JOB)).isInstanceOf(InterruptedException.class);
        assertThat(live.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void aBackendWithAClockNeedNotWaitForAHeartbeat() throws Exception {
        for (LockSubject backend : List.of(
                on(new MemoryLog(TIME)),
                new VersionedLockSubject(new MemoryVersionedServer(TIME, MemoryVersionedServer.Feature.CLOCK)))) {
            Hold live = client(backend, LONG_LEASE).lock("job").acquire();

            assertThat(client(backend, LONG_LEASE).locker().expireDeadSessions(JOB))
                    .isFalse();

            assertThat(live.release()).isEqualTo(Release.RELEASED);
        }
    }
}
