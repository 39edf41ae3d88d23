package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.Swap;
import io.locker.spi.UncontendedRelease;
import io.locker.testkit.Await;
import io.locker.versioned.FailoverServer.Bug;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a versioned store releases without a flush, and how long it watches that release. No client repairs here. */
final class UnflushedReleaseTest implements WakeListener, FailoverServer.Network {
    private static final LockName NAME = new LockName("a");
    private static final String SESSION = "session";
    private static final String CLAIM = "hold session/1";

    private final VirtualTime time = new VirtualTime();
    private final FailoverServer server = new FailoverServer(time, Bug.NONE);
    private final AtomicInteger wakeUps = new AtomicInteger();

    @AutoClose
    private final StoreBackend store = VersionedBackend.open(
            server.connect(this), new OpenRequest(BackendUri.parse("test:store"), Duration.ofDays(9), time));

    private UncontendedRelease release;

    @Override
    public <T> T send(boolean isUnflushed, Supplier<T> request) {
        return request.get();
    }

    @Override
    public void wake(LockName name) {
        wakeUps.incrementAndGet();
    }

    @Override
    public void gap() {}

    @BeforeEach
    void hold() {
        store.sessions().open(new NewSession(SESSION, Duration.ofHours(1), "holder"), this);
        Swap grant = new Swap(NAME, 0, "locker 1\ndrawn 1\n" + CLAIM + " exclusive\n", Swap.Taken.NOTHING, Set.of());
        release =
                new UncontendedRelease(NAME, store.compareAndSet(grant).record().revision(), SESSION, CLAIM);
    }

    private int failOver() {
        return server.failOver(key -> true);
    }

    /** The waiter has nothing but that request, and no heartbeat of its own checks the release. */
    @Test
    void aReleaseThatLeavesARequestInTheInboxIsFlushed() {
        store.post(NAME, List.of("a request"), Set.of());

        assertThat(store.release(release).applied()).isTrue();

        assertThat(failOver()).as("undone writes").isZero();
    }

    /** The repair that a wake-up starts can fail. */
    @Test
    void heartbeatsWakeTheSessionForAsLongAsItsClaimIsBack() {
        assertThat(store.release(release).applied()).isTrue();
        assertThat(failOver()).as("undone writes").isOne();

        Await.until("a third wake-up", () -> store.sessions().beat(SESSION) && wakeUps.get() >= 3);
    }
}
