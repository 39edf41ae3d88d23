package io.locker.versioned;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link Contention} of each lock that this client has written recently. This class is thread-safe. */
final class Contentions {
    private static final int CAPACITY = 1_000;

    private final StoreClient client;
    private final StoreTime time;
    private final Object mutex = new Object();

    /** The least recently written lock is first. */
    @GuardedBy("mutex")
    private final Map<String, Contention> byKey = new LinkedHashMap<>();

    Contentions(StoreClient client, StoreTime time) {
        this.client = client;
        this.time = time;
    }

    Contention forWriting(String key) {
        synchronized (mutex) {
            Contention known = byKey.remove(key);
            Contention contention = known != null ? known : new Contention(client, new Knock(client, time, key));
            byKey.put(key, contention);
            if (byKey.size() > CAPACITY) {
                byKey.remove(byKey.keySet().iterator().next());
            }
            return contention;
        }
    }

    Optional<Contention> find(String key) {
        synchronized (mutex) {
            return Optional.ofNullable(byKey.get(key));
        }
    }

    void stopKnocking(Deadline deadline) {
        all().forEach(contention -> contention.stopKnocking(deadline));
    }

    private List<Contention> all() {
        synchronized (mutex) {
            return List.copyOf(byKey.values());
        }
    }
}
