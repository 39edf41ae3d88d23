package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.spi.ServerClock.Reading;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a versioned store promises of its clock and its change feed, if it has them. */
abstract class VersionedClockAndFeedTests extends VersionedStoreContractPart {
    /** Less than the smallest difference between time zones. */
    private static final Duration SKEW = Duration.ofMinutes(10);

    @Test
    void theClockShowsTheTimeOfDay() {
        assertThat(read(store()).serverTime())
                .isBetween(Instant.now().minus(SKEW), Instant.now().plus(SKEW));
    }

    @Test
    void theClockAdvancesWithinItsResolution() {
        Reading first = read(store());
        Duration resolution = store().clock().orElseThrow().resolution();
        Await.letPass(Duration.ofMillis(100).plus(resolution));

        Reading second = read(anotherClient());

        long least = second.sentAtNanos() - first.receivedAtNanos();
        long most = second.receivedAtNanos() - first.sentAtNanos();
        assertThat(Duration.between(first.serverTime(), second.serverTime()))
                .isBetween(
                        Duration.ofNanos(least - least / 50).minus(resolution),
                        Duration.ofNanos(most + most / 50).plus(resolution));
    }

    private static Reading read(VersionedStore client) {
        assumeTrue(client.clock().isPresent(), "The store has no clock.");
        ServerClock clock = client.clock().orElseThrow();
        long sentAt = clock.nanos();
        client.get(KEY, TIMEOUT);
        client.readClock(TIMEOUT);
        Reading reading = clock.lastReading().orElseThrow(() -> new AssertionError("The clock has no reading."));
        assertThat(reading.sentAtNanos() - sentAt).as("the age of the reading").isNotNegative();
        return reading;
    }

    @Test
    void theFeedReportsCreationsAndUpdatesToEachSubscriber() {
        Recorder one = subscribe(store(), "one");
        Recorder two = subscribe(anotherClient(), "z".repeat(40));
        String longest = "l".repeat(VersionedStore.MAX_KEY_LENGTH);
        write(KEY, null, "unannounced");

        announce(longest, "one", "z".repeat(40), "absent");
        announce(KEY, "one", "z".repeat(40));

        Await.until("all notifications", () -> one.heard(longest) && two.heard(longest));
        Await.until("all notifications", () -> one.heard(KEY) && two.heard(KEY));
    }

    @Test
    void aValueInTheFeedHasTheVersionOfItsOwnWrite() {
        Recorder recorder = subscribe(anotherClient(), "one");

        List<Item> written = List.of(announce(KEY, "one"), announce(KEY, "one"), announce("lmark", "one"));

        Await.until("the last notification", () -> recorder.heard("lmark"));
        assertThat(recorder.items)
                .filteredOn(item -> !item.key().equals("lone"))
                .isSubsetOf(written);
    }

    @Test
    void theFeedSkipsSubscribersThatAWriteDoesNotName() {
        Recorder other = subscribe(anotherClient(), "other");

        announce(KEY, "named");
        announce("lmark", "other");

        Await.until("the later notification", () -> other.heard("lmark"));
        assertThat(other.heard(KEY)).isFalse();
    }

    @Test
    void aClosedSubscriptionLeavesTheOthersWorking() {
        Recorder open = subscribe(store(), "open");
        Recorder closed = new Recorder();
        ChangeFeed.Subscription subscription =
                store().changeFeed().orElseThrow().subscribe("closed", closed);

        subscription.close();
        subscription.close();

        // A feed may reconnect when its subscribers change, and then reports a gap instead of the write.
        Await.until("the notification", () -> {
            int gaps = open.gaps.get();
            announce(KEY, "closed", "open");
            Await.until("a notification or a gap", () -> open.heard(KEY) || open.gaps.get() > gaps);
            return open.heard(KEY);
        });
        assertThat(closed.heard(KEY)).isFalse();
    }

    /** Subscribes, and checks that the very first write is reported, by a notification or by a gap. */
    private Recorder subscribe(VersionedStore client, String subscriber) {
        assumeTrue(client.changeFeed().isPresent(), "The store has no change feed.");
        Recorder recorder = new Recorder();
        client.changeFeed().orElseThrow().subscribe(subscriber, recorder);
        announce("l" + subscriber, subscriber);
        Await.until("a notification or a gap", () -> recorder.gaps.get() > 0 || recorder.heard("l" + subscriber));
        return recorder;
    }

    private Item announce(String key, String... subscribers) {
        String version = store().get(key, TIMEOUT).map(Item::version).orElse(null);
        Put put = new Put(key, version, UUID.randomUUID().toString(), Set.of(subscribers));
        return new Item(key, put.value(), store().put(put, TIMEOUT).orElseThrow());
    }

    private static final class Recorder implements ChangeFeed.Listener {
        private final Queue<String> keys = new ConcurrentLinkedQueue<>();
        private final Queue<Item> items = new ConcurrentLinkedQueue<>();
        private final AtomicInteger gaps = new AtomicInteger();

        @Override
        public void changed(String key) {
            keys.add(key);
        }

        @Override
        public void written(Item item) {
            items.add(item);
            changed(item.key());
        }

        @Override
        public void gap() {
            gaps.incrementAndGet();
        }

        boolean heard(String key) {
            return keys.contains(key);
        }
    }
}
