package io.locker.versioned;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** The {@link Contention} of each lock that this client has written recently. This class is thread-safe. */
final class Contentions {
    private static final int CAPACITY = 1_000;

    private final StoreClient client;
    private final StoreTime time;
    private final ReentrantLock mutex = new ReentrantLock();

    /** The least recently written lock is first. */
    private final Map<String, Contention> byKey = new LinkedHashMap<>();

    Contentions(StoreClient client, StoreTime time) {
        this.client = client;
        this.time = time;
    }

    Contention forWriting(String key) {
        return locked(() -> {
            Contention known = byKey.remove(key);
            Contention contention = known != null ? known : new Contention(client, new Knock(client, time, key));
            byKey.put(key, contention);
            if (byKey.size() > CAPACITY) {
                byKey.remove(byKey.keySet().iterator().next());
            }
            return contention;
        });
    }

    Optional<Contention> find(String key) {
        return locked(() -> Optional.ofNullable(byKey.get(key)));
    }

    void stopKnocking(Deadline deadline) {
        locked(() -> List.copyOf(byKey.values())).forEach(contention -> contention.stopKnocking(deadline));
    }

    private <T> T locked(Supplier<T> step) {
        mutex.lock();
        try {
            return step.get();
        } finally {
            mutex.unlock();
        }
    }
}
