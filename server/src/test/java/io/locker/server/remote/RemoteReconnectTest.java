package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testsupport.server.FaultProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests locks over a connection that is lost and re-established. */
@Execution(ExecutionMode.CONCURRENT)
final class RemoteReconnectTest {
    /** Heartbeats are sent every third of this lease, and the other two thirds outlast a pause of a busy machine. */
    private static final Duration LEASE = Duration.ofSeconds(10);

    /** Long enough for a hold to end if its session gets no heartbeats. */
    private static final Duration PAST_THE_LEASE = LEASE.plusSeconds(1);

    private static final Duration LONG = Duration.ofSeconds(30);

    private TestCluster cluster;
    private FaultProxy proxy;

    @BeforeEach
    void begin(@TempDir Path root) {
        cluster = TestCluster.start(root, 1);
        proxy = new FaultProxy(cluster.port(0));
    }

    @AfterEach
    void end() {
        proxy.close();
        cluster.close();
    }

    private static Locker open(int port, Duration lease) {
        LockerOptions options = LockerOptions.defaults()
                .withLease(lease)
                .withRequestTimeout(RemoteTestSupport.TIMEOUT)
                .withHolder("test");
        // A kept lock would send nothing over the connection.
        return Locker.open(RemoteTestSupport.at(port), options.withKeptLocks(false));
    }

    @Test
    @Tag("ci")
    void aHoldSurvivesAConnectionThatIsCutOrSilentlyLost() throws Exception {
        try (FaultProxy silent = new FaultProxy(cluster.port(0));
                Locker one = open(proxy.port(), LEASE);
                Locker other = open(silent.port(), LEASE)) {
            Hold cut = one.lock("cut").acquire();
            Hold frozen = other.lock("frozen").acquire();
            proxy.cut();
            silent.freezeWhatIsThere();

            Await.staysValid(PAST_THE_LEASE, frozen);
            Await.staysValid(Duration.ZERO, cut);
            assertThat(cluster.table().sessions()).isEqualTo(2);
            assertThat(cut.release()).isEqualTo(Release.RELEASED);
            assertThat(frozen.release()).isEqualTo(Release.RELEASED);
        }
        Await.until("nothing is left", () -> cluster.table().sessions() == 0);
    }

    @Test
    @Tag("ci")
    void aWaiterGetsTheLockEvenIfTheGrantMessageIsLost() throws Exception {
        try (Locker holder = open(cluster.port(0), LONG);
                Locker waiter = open(proxy.port(), LONG)) {
            Hold first = holder.lock("a").acquire();
            CompletableFuture<Hold> second = waiter.lock("a").acquireAsync();
            Await.until(
                    "somebody waits", () -> holder.lock("a").inspect().waiters().size() == 1);
            proxy.freeze();
            assertThat(first.release()).isEqualTo(Release.RELEASED);
            Await.always(Duration.ofMillis(200), "it does not know yet", () -> !second.isDone());
            proxy.cut();
            proxy.thaw();

            assertThat(Await.get(second).release()).isEqualTo(Release.RELEASED);
        }
    }

    @Test
    @Tag("ci")
    void aClientCutOffPastItsLeaseIsToldAndCanAcquireAgain() throws Exception {
        try (Locker locker = open(proxy.port(), Duration.ofSeconds(1))) {
            Hold hold = locker.lock("a").acquire();
            proxy.freeze();

            assertThat(Await.get(hold.lost())).isNotNull();
            assertThat(hold.isValid()).isFalse();
            Await.until("the server gives it up", () -> cluster.table().locks() == 0);
            proxy.cut();
            proxy.thaw();
            long asked = System.nanoTime();
            Hold next = acquire(locker);
            assertThat(next.token().value()).isGreaterThan(hold.token().value());
            Release release = next.release();
            if (release != Release.RELEASED) {
                Await.withinLease(asked, Duration.ofMillis(600), "a hold, in what a heartbeat leaves of the lease");
            }
            assertThat(release).isEqualTo(Release.RELEASED);
        }
    }

    @Test
    @Tag("ci")
    void aHoldSurvivesWhenTheClientMustFindANewLeader(@TempDir Path other) throws Exception {
        LockerOptions options = LockerOptions.defaults()
                .withLease(LEASE)
                .withRequestTimeout(RemoteTestSupport.TIMEOUT)
                .withHolder("test");
        try (TestCluster three = TestCluster.start(other, 3);
                Locker locker = Locker.open(three.uri(), options)) {
            Hold hold = locker.lock("a").acquire();
            three.stop(three.leader());
            Await.staysValid(PAST_THE_LEASE, hold);

            assertThat(hold.release()).isEqualTo(Release.RELEASED);
        }
    }

    @Test
    @DetectsKnownFault("E2")
    void aResentCommandIsExecutedOnce() throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger cycles = new AtomicInteger();
        Runnable cut = () -> {
            while (!over.get()) {
                // The second cut may hit the resumption. More in a row would starve the client on a slow machine.
                for (int cuts = 0; cuts < 2; cuts++) {
                    Await.letPass(Duration.ofMillis(30));
                    proxy.cut();
                }
                int before = cycles.get();
                Await.until("the client gets on", () -> over.get() || cycles.get() > before + 1);
            }
        };
        try (Locker locker = open(proxy.port(), Duration.ofSeconds(10))) {
            Future<?> cutter = CompletableFuture.runAsync(cut, task -> new Thread(task, "cutter").start());
            long last = 0;
            for (; cycles.get() < 200; cycles.incrementAndGet()) {
                Hold hold = acquire(locker);
                assertThat(hold.token().value()).isGreaterThan(last);
                last = hold.token().value();
                hold.close();
            }
            over.set(true);
            Await.get(cutter);
            Await.until("nobody holds it", () -> cluster.table().locks() == 0);
        } finally {
            over.set(true);
        }
    }

    /** Retries until the lock is acquired, as an application would. */
    private static Hold acquire(Locker locker) throws InterruptedException {
        while (true) {
            try {
                return locker.lock("a").acquire();
            } catch (BackendUnavailableException | OutcomeUnknownException e) {
                Await.letPass(Duration.ofMillis(5));
            }
        }
    }
}
