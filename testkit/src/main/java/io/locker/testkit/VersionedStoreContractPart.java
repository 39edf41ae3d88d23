package io.locker.testkit;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test an empty versioned store with one client. */
abstract class VersionedStoreContractPart {
    static final Duration TIMEOUT = Await.EVENTUALLY;
    static final OpenRequest REQUEST = new OpenRequest(BackendUri.parse("test:store"), TIMEOUT, TimeSource.system());
    static final String KEY = "lkey";

    private final List<VersionedStore> clients = new CopyOnWriteArrayList<>();
    private @Nullable VersionedStoreSubject subject;

    abstract VersionedStoreSubject createSubject() throws Exception;

    @BeforeEach
    void openStore() throws Exception {
        subject = createSubject();
        anotherClient();
    }

    @AfterEach
    void closeStore() {
        clients.forEach(VersionedStore::close);
        if (subject != null) {
            subject.close();
        }
    }

    final VersionedStore store() {
        return clients.getFirst();
    }

    final VersionedStore anotherClient() {
        VersionedStore client = Objects.requireNonNull(subject).connect(TimeSource.system());
        clients.add(client);
        return client;
    }

    static Optional<String> put(VersionedStore client, String key, @Nullable String version, String value) {
        return client.put(new Put(key, version, value, Set.of()), TIMEOUT);
    }

    /** Writes a value that the store must accept, and returns its version. */
    final String write(String key, @Nullable String version, String value) {
        return put(store(), key, version, value)
                .orElseThrow(() -> new AssertionError("The store refused a valid write. key=" + key));
    }

    final Optional<String> valueOf(String key) {
        return store().get(key, TIMEOUT).map(Item::value);
    }
}
