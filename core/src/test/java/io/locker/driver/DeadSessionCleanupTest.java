package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.protocol.DecodedRecord;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.statemachine.StateMachineLimits;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many clients share the search for what the dead left behind. */
@Tag("ci")
final class DeadSessionCleanupTest {
    private static final int CLIENTS = 40;

    private final VirtualTime time = new VirtualTime();
    private final String address = "memory:" + UUID.randomUUID();
    private final List<Locker> clients = new ArrayList<>();
    private final Set<Object> read = ConcurrentHashMap.newKeySet();
    private final StoreBackend store = (StoreBackend)
            new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse(address), Duration.ofSeconds(5), time));

    @BeforeEach
    void eachClientTakesALock() throws InterruptedException {
        for (int i = 0; i < CLIENTS; i++) {
            Locker locker = Locker.open(address, LockerOptions.defaults().withTime(time));
            clients.add(locker);
            assertThat(locker.lock("job/" + i).acquire().isValid()).isTrue();
        }
    }

    @AfterEach
    void closeClients() {
        clients.forEach(Locker::close);
    }

    private boolean clearPage() {
        StoreBackend watched = (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("read")) {
                        read.add(arguments[0]);
                    }
                    return method.invoke(store, arguments);
                });
        ClientContext client = new ClientContext(
                new ClientSettings(Duration.ofMinutes(1), Duration.ofSeconds(5), "sweeper", time, false),
                watched.capabilities());
        try {
            return new DeadSessionCleanup(new StoreAdapter(client, watched), watched).clear(store.names("", "", 100));
        } finally {
            client.threads().close();
        }
    }

    @Test
    void aClientReadsOnlyAFewLocksIfAllSessionsAreAlive() {
        assertThat(clearPage()).isFalse();
        assertThat(read).hasSize(8);
    }

    @Test
    void aClientThatFindsADeadSessionReadsTheWholePage() {
        for (LockName name : store.names("", "", 100)) {
            DecodedRecord.of(name, store.read(name), Set.of(), StateMachineLimits.defaults())
                    .written()
                    .sessions()
                    .forEach(store.sessions()::close);
        }

        assertThat(clearPage()).isTrue();
        assertThat(read).hasSize(CLIENTS);
    }
}
