package io.locker.jdbc.failover;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.internal.store.PausableLock;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A database pauses its grants after a failover that may have lost commits, and at no other time. */
@Timeout(240)
public abstract class FailoverPauseContract {
    /** A pause of this length outlasts each test. */
    private static final Duration LEASE = Duration.ofMinutes(10);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /** Starts a primary and its standby. */
    protected abstract void start(boolean synchronous);

    /** Returns an address of both servers for a user who is no administrator. It ends with a parameter. */
    protected abstract String address();

    /** Kills the primary, and starts it again. */
    protected abstract void restartPrimary();

    /** Lets the standby catch up, and then receive nothing more. */
    protected abstract void cutOffStandby();

    /** Kills the primary, and promotes the standby. */
    protected abstract void failOver();

    /** Closes a resource after the test. */
    protected final <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    final void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    /** Opens a client with a lease that outlasts the test. */
    protected final Locker client(String address) {
        return closedLater(
                Locker.open(address, LockerOptions.defaults().withLease(LEASE).withRequestTimeout(Await.SOON)));
    }

    /** Checks that a call fails because of the pause. */
    protected static void assertPaused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith("The store grants no lock for now");
    }

    @Test
    final void onlyTheFailoverToAStandbyThatLagsPausesGrants() throws Exception {
        start(false);
        Locker holder = client(address());
        Hold survivor = holder.lock("survivor").tryAcquire().orElseThrow();
        AcquireOptions derived =
                AcquireOptions.defaults().lease(Duration.ofDays(1)).leaseLengthensPause(false);
        assertThat(holder.lock("derived").tryAcquire(derived)).isPresent();
        restartPrimary();
        assertThat(client(address()).lock("after the restart").tryAcquire()).isPresent();
        Locker running = client(address());
        assertThat(running.lock("before").tryAcquire()).isPresent();
        cutOffStandby();
        Hold forgotten = holder.lock("forgotten").acquire(within(Await.SOON));

        failOver();

        Await.until("it has the new server", () -> isFree(running));
        assertPaused(() -> running.lock("forgotten").acquire(within(Duration.ofSeconds(1))));
        assertPaused(() -> running.all("a", "b", "c").tryAcquire());
        assertPaused(() -> client(address()).lock("forgotten").tryAcquire());
        assertThat(PausableLock.remainingPauseOf(client(address()).lock("any"))).isBetween(LEASE.dividedBy(2), LEASE);
        assertThat(client(address() + "&maxGrantPause=0").lock("eager").tryAcquire())
                .isPresent();
        Hold next = client(address() + "&maxGrantPause=3s")
                .lock("forgotten")
                .acquire(within(Duration.ZERO).waitOutPause(true));
        assertThat(next.token()).isGreaterThan(forgotten.token());
        assertThat(running.lock("survivor").tryAcquire()).isEmpty();
        assertThat(survivor.isValid()).isTrue();
    }

    @Test
    final void aRunningClientPausesIfTheStandbyLacksTheRecord() {
        start(false);
        assertThat(client(address() + "&maxGrantPause=0").lock("old").tryAcquire())
                .isPresent();
        cutOffStandby();
        Locker running = client(address());
        assertThat(running.lock("forgotten").tryAcquire()).isPresent();

        failOver();

        assertPausedOnTheNewServer(running);
        assertPaused(() -> client(address()).lock("forgotten").tryAcquire());
    }

    /** Waits until a client has a server without the lock "forgotten", and checks that it gets no lock there. */
    protected static void assertPausedOnTheNewServer(Locker running) {
        Await.until("it has the new server", () -> isFree(running));
        assertThat(PausableLock.remainingPauseOf(running.lock("any"))).isPositive();
        assertPaused(() -> running.lock("any").acquire(within(Duration.ofSeconds(1))));
    }

    private static boolean isFree(Locker client) {
        try {
            return client.lock("forgotten").inspect().isFree();
        } catch (BackendUnavailableException outage) {
            return false;
        }
    }

    @Test
    final void aFailoverToASynchronousStandbyCausesNoPause() throws InterruptedException {
        start(true);
        Locker running = client(address());
        assertThat(running.lock("held").tryAcquire()).isPresent();

        failOver();

        assertThat(client(address()).lock("new").tryAcquire()).isPresent();
        assertThat(client(address()).lock("held").tryAcquire()).isEmpty();
        assertThat(running.lock("running").acquire(within(Await.SOON)).isValid())
                .isTrue();
    }
}
