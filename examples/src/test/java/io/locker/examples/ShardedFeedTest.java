package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.OwnedShard;
import io.locker.api.ShardMember;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of a shard group. */
@Tag("ci")
class ShardedFeedTest {
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Set<String> overlaps = ConcurrentHashMap.newKeySet();

    private final ShardedFeed feed = new ShardedFeed() {
        @Override
        void consumeBatch(OwnedShard shard) throws InterruptedException {
            if (!running.add(shard.name())) {
                overlaps.add(shard.name());
            }
            try {
                Thread.sleep(1_000);
            } finally {
                running.remove(shard.name());
            }
        }
    };

    @Test
    void twoInstancesEachConsumeHalfOfTheFeedWithoutOverlap() {
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofMinutes(5));
        try (Locker locker = Locker.open("memory:" + UUID.randomUUID(), options);
                ShardMember first = feed.join(locker, "first")) {
            Await.until("the first consumes all", () -> first.owned().size() == 64);
            try (ShardMember second = feed.join(locker, "second")) {
                Await.until(
                        "both consume half",
                        () -> first.owned().size() == 32 && second.owned().size() == 32);
            }
        }

        assertThat(overlaps).isEmpty();
        assertThat(running).isEmpty();
    }
}
