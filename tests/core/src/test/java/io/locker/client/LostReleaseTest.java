package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.Swap;
import io.locker.testkit.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A store loses a release, so that a hold is back whose client lives and has forgotten it. */
final class LostReleaseTest {
    private static final LockName NAME = new LockName("orders/42");

    private final String address = "memory:" + UUID.randomUUID();
    private final VirtualTime time = new VirtualTime();
    private final List<WakeListener> listeners = new CopyOnWriteArrayList<>();
    private final StoreBackend store = (StoreBackend)
            new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse(address), Duration.ofSeconds(5), time));
    private final Locker locker = Locker.using(
            storeThatShowsItsListeners(),
            LockerOptions.defaults().withTime(time).withLease(Duration.ofHours(1)));

    @AfterEach
    void close() {
        locker.close();
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private StoreBackend storeThatShowsItsListeners() {
        StoreSessions sessions = proxy(StoreSessions.class, (proxy, method, arguments) -> {
            if (method.getName().equals("open")) {
                listeners.add((WakeListener) arguments[1]);
            }
            return method.invoke(store.sessions(), arguments);
        });
        return proxy(
                StoreBackend.class,
                (proxy, method, arguments) ->
                        method.getName().equals("sessions") ? sessions : method.invoke(store, arguments));
    }

    private boolean isFree() {
        return store.read(NAME).isEmpty();
    }

    /** Returns a hold of the same session, which must come to no harm. */
    private Hold loseARelease(AcquireOptions options) throws InterruptedException {
        Hold other = locker.lock("other").acquire();
        Hold hold = locker.lock(NAME.value()).acquire(options);
        String held = store.read(NAME).document();
        hold.close();
        time.advance(Duration.ofSeconds(2));
        LockRecord released = store.read(NAME);
        Await.always(
                Duration.ofMillis(200),
                "nothing is written while the client forgets the lock",
                () -> store.read(NAME).revision() == released.revision());
        Swap back = new Swap(NAME, released.revision(), held, Swap.Taken.NOTHING, Set.of());
        assertThat(store.compareAndSet(back).applied()).isTrue();
        return other;
    }

    @Test
    void isRepeatedAfterAReconnect() throws InterruptedException {
        Hold other = loseARelease(AcquireOptions.defaults());

        listeners.forEach(WakeListener::gap);

        Await.until("the lock is free", this::isFree);
        assertThat(other.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void isRepeatedHoweverManyLocksFollowedWithinASecond() throws InterruptedException {
        Hold hold = locker.lock(NAME.value()).acquire();
        String held = store.read(NAME).document();
        hold.close();
        for (int i = 0; i < 300; i++) {
            locker.lock("later/" + i).acquire().close();
        }
        assertThat(store.compareAndSet(new Swap(NAME, 0, held, Swap.Taken.NOTHING, Set.of()))
                        .applied())
                .isTrue();

        listeners.forEach(WakeListener::gap);

        Await.until("the lock is free", this::isFree);
    }

    @Test
    void isRepeatedWhenTheClientSweepsTheLock() throws InterruptedException {
        Hold other = loseARelease(AcquireOptions.defaults());

        Await.until("the lock is free", () -> {
            time.advance(Duration.ofSeconds(1));
            return isFree();
        });

        assertThat(other.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void isRepeatedWhenAFirstWaiterComes() throws Exception {
        loseARelease(AcquireOptions.defaults());

        try (Locker waiter = Locker.open(address, LockerOptions.defaults().withTime(time))) {
            assertThat(Await.get(waiter.lock(NAME.value()).acquireAsync()).isValid())
                    .isTrue();
        }
    }

    @Test
    void isRepeatedWhenItsClientTakesTheLock() throws Exception {
        loseARelease(AcquireOptions.defaults());

        assertThat(Await.get(locker.lock(NAME.value()).acquireAsync()).isValid())
                .isTrue();
    }

    @Test
    void isSweptAlsoWhileAnotherSessionTriesTheLock() throws InterruptedException {
        Hold other = loseARelease(AcquireOptions.defaults());
        AcquireOptions otherLease = AcquireOptions.defaults().lease(Duration.ofHours(2));

        Await.until("a try gets the lock", () -> {
            time.advance(Duration.ofMillis(500));
            return locker.lock(NAME.value()).tryAcquire(otherLease).isPresent();
        });

        assertThat(other.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void keepsTheRestOfItsMinimumHoldTime() throws InterruptedException {
        loseARelease(AcquireOptions.defaults().holdAtLeast(Duration.ofMinutes(10)));
        long lost = store.read(NAME).revision();

        listeners.forEach(WakeListener::gap);

        Await.until("the release is made again", () -> store.read(NAME).revision() != lost);
        time.advance(Duration.ofMinutes(9));
        assertThat(locker.lock(NAME.value()).tryAcquire()).isEmpty();
        time.advance(Duration.ofMinutes(1));
        assertThat(locker.lock(NAME.value()).tryAcquire()).isPresent();
    }
}
