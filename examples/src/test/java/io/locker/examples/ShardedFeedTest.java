package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.ShardMember;
import io.locker.testkit.Await;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of shard ownership. */
@Tag("ci")
class ShardedFeedTest {
    @Test
    void twoInstancesEachConsumeHalfOfTheFeed() {
        Map<String, Hold> consumers = new ConcurrentHashMap<>();
        try (Locker locker = Locker.open("memory:");
                ShardMember first = ShardedFeed.join(locker, consumers::put, consumers::remove);
                ShardMember second = ShardedFeed.join(locker, consumers::put, consumers::remove)) {
            Await.until(
                    "both own half",
                    () -> first.owned().size() == 32 && second.owned().size() == 32);
            assertThat(consumers.values()).hasSize(64).allMatch(Hold::isValid);
        }
        assertThat(consumers).isEmpty();
    }
}
