package io.locker.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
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

    private final VirtualTime time = new VirtualTime();
    private final List<WakeListener> listeners = new CopyOnWriteArrayList<>();
    private final StoreBackend store = (StoreBackend) new MemoryBackendProvider()
            .open(new OpenRequest(BackendUri.parse("memory:" + UUID.randomUUID()), Duration.ofSeconds(5), time));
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
    private Hold loseARelease() throws InterruptedException {
        Hold other = locker.lock("other").acquire();
        Hold hold = locker.lock(NAME.value()).acquire();
        String held = store.read(NAME).document();
        hold.close();
        time.advance(Duration.ofSeconds(2));
        Await.always(Duration.ofMillis(200), "the lock is free while the client forgets it", this::isFree);
        assertThat(store.compareAndSet(new Swap(NAME, 0, held, Swap.Taken.NOTHING, Set.of()))
                        .applied())
                .isTrue();
        return other;
    }

    @Test
    void isMadeAgainWhenTheConnectionIsNew() throws InterruptedException {
        Hold other = loseARelease();

        listeners.forEach(WakeListener::gap);

        Await.until("the lock is free", this::isFree);
        assertThat(other.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void isMadeAgainWhenTheClientSweepsTheLock() throws InterruptedException {
        Hold other = loseARelease();

        Await.until("the lock is free", () -> {
            time.advance(Duration.ofSeconds(1));
            return isFree();
        });

        assertThat(other.release()).isEqualTo(Release.RELEASED);
    }
}
