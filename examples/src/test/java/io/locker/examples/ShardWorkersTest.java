package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.api.ShardMember;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.contract.StoreLockSubject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shard group whose listener does the work on threads of its own. */
@Tag("ci")
class ShardWorkersTest {
    private static final int SHARDS = 64;
    private static final Duration LEASE = Duration.ofMinutes(5);

    private final SkippingTime time = new SkippingTime();
    private final BackendUri store = BackendUri.parse("memory:" + UUID.randomUUID());

    private record Feed(ShardWorkers workers, ShardMember member) implements AutoCloseable {
        static Feed join(Locker locker, String podName, Consumer<OwnedShard> batch) {
            ShardWorkers workers = new ShardWorkers(batch);
            return new Feed(workers, locker.shards("feed", SHARDS).join(podName, workers));
        }

        List<OwnedShard> owned() {
            return member.owned();
        }

        @Override
        public void close() {
            workers.stopAll();
            member.close();
        }
    }

    private Client client() {
        OpenRequest request = new OpenRequest(store, Await.SOON, time);
        return new StoreLockSubject(options -> (StoreBackend) new MemoryBackendProvider().open(request))
                .open(LockerOptions.defaults().withLease(LEASE).withTime(time));
    }

    private static void shortBatch(OwnedShard shard) {
        Await.letPass(Duration.ofMillis(20));
    }

    @Test
    void twoInstancesEachConsumeHalfOfTheFeedWithoutOverlap() {
        Set<String> running = ConcurrentHashMap.newKeySet();
        List<String> overlaps = new CopyOnWriteArrayList<>();
        Map<String, Hold> lastUsed = new ConcurrentHashMap<>();
        Consumer<OwnedShard> batch = shard -> {
            if (!running.add(shard.name())) {
                overlaps.add(shard.name());
            }
            lastUsed.put(shard.name(), shard.hold());
            shortBatch(shard);
            running.remove(shard.name());
        };
        try (Locker locker = client().locker();
                Feed first = Feed.join(locker, "first", batch)) {
            Await.until("the first consumes all", () -> lastUsed.size() == SHARDS);
            try (Feed second = Feed.join(locker, "second", batch)) {
                Await.until(
                        "both consume half",
                        () -> first.owned().size() == SHARDS / 2
                                && second.owned().size() == SHARDS / 2
                                && lastUsed.values().stream().allMatch(Hold::isValid));
            }
        }
        assertThat(overlaps).isEmpty();
        assertThat(running).isEmpty();
    }

    @Test
    void aCutOffOwnerBeginsNoBatchThatCouldRunBesideItsSuccessor() {
        Map<String, Hold> firstBatches = new ConcurrentHashMap<>();
        Set<String> besideSuccessor = ConcurrentHashMap.newKeySet();
        CompletableFuture<Boolean> firstBatchesEnd = new CompletableFuture<>();
        CompletableFuture<Boolean> laterBatchesEnd = new CompletableFuture<>();
        Consumer<OwnedShard> batch = shard -> {
            if (firstBatches.putIfAbsent(shard.name(), shard.hold()) == null) {
                firstBatchesEnd.join();
            } else {
                besideSuccessor.add(shard.name());
                laterBatchesEnd.join();
            }
        };
        Client owner = client();
        try (Locker locker = owner.locker();
                Feed feed = Feed.join(locker, "owner", batch)) {
            try {
                Await.until("a batch of each shard runs", () -> firstBatches.size() == SHARDS);
                owner.faults().cutOff();
                skipToTheLastSecond(firstBatches.values().iterator().next());
                firstBatchesEnd.complete(true);
                Await.until("the owner's lease has ended", () -> feed.owned().isEmpty());

                letASuccessorConsumeAll();

                assertThat(besideSuccessor).isEmpty();
            } finally {
                firstBatchesEnd.complete(true);
                laterBatchesEnd.complete(true);
                owner.faults().reconnect();
            }
        }
    }

    /** The hold is then still valid, but too short for another batch. */
    private void skipToTheLastSecond(Hold hold) {
        Duration second = Duration.ofSeconds(1);
        while (hold.remaining().compareTo(second) > 0) {
            time.skip(hold.remaining().minus(second).abs());
        }
    }

    private void letASuccessorConsumeAll() {
        time.skip(LEASE);
        try (Locker locker = client().locker();
                Feed successor = Feed.join(locker, "successor", ShardWorkersTest::shortBatch)) {
            Await.until("the successor owns all", () -> successor.owned().size() == SHARDS);
        }
    }
}
