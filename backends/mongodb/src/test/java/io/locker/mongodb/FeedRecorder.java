package io.locker.mongodb;

import io.locker.spi.ChangeFeed;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Records what a change feed tells one subscriber. */
final class FeedRecorder implements ChangeFeed.Listener {
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger gaps = new AtomicInteger();

    /** Subscribes until the store is closed, and waits for the stream. */
    static FeedRecorder subscribe(VersionedStore store, String subscriber) {
        FeedRecorder recorder = new FeedRecorder();
        ChangeFeed.Subscription _ = store.changeFeed().orElseThrow().subscribe(subscriber, recorder);
        Await.until("the stream is open", () -> recorder.gaps() > 0);
        return recorder;
    }

    int gaps() {
        return gaps.get();
    }

    void awaitChange(String key) {
        Await.until("the feed reports " + key, () -> hasHeard(key));
    }

    boolean hasHeard(String key) {
        return changed.contains(key);
    }

    @Override
    public void changed(String key) {
        changed.add(key);
    }

    @Override
    public void gap() {
        gaps.incrementAndGet();
    }
}
