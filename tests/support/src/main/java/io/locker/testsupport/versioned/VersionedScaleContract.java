package io.locker.testsupport.versioned;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.api.ShardMember;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.versioned.MeteredStore.Traffic;
import io.locker.versioned.VersionedBackend;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What many locks cost on a real versioned store. The tests print their counts. */
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
public abstract class VersionedScaleContract {
    private static final int LOCKS = 10_000;
    private static final int SHARDS = 1_000;
    private static final Duration TIMEOUT = Await.EVENTUALLY;
    private static final Duration IDLE = Duration.ofMinutes(1);

    /** Constructor for subclasses to call. */
    protected VersionedScaleContract() {}

    /** Creates an empty store, which the test closes. */
    protected abstract VersionedStoreSubject createSubject();

    @Test
    void tenThousandLocksAreListedWithOneReadOfEach() throws InterruptedException {
        List<String> names =
                IntStream.range(LOCKS, 2 * LOCKS).mapToObj(i -> "lock/" + i).toList();
        try (VersionedStoreSubject subject = createSubject();
                MeteredStore store = connect(subject);
                Locker reader = open(store)) {
            // Copies of one record take a request each, where holds would take five, and their polls.
            fill(store, names, recordWithAValue(subject));
            store.drain();

            List<String> listed = new ArrayList<>();
            reader.forEachStatus("", status -> listed.add(status.info().name().value()));

            Traffic traffic = report("10,000 locks listed", store.drain());
            assertThat(listed).isEqualTo(names);
            assertThat(traffic.locks()).isEqualTo(LOCKS);
            assertThat(traffic.requests()).isLessThanOrEqualTo(LOCKS / 100);
        }
    }

    /** Concurrent writes share the server's flushes. */
    private static void fill(VersionedStore store, List<String> names, String value) {
        ExecutorService threads = Executors.newFixedThreadPool(16);
        try {
            names.stream()
                    .map(name -> new VersionedStore.Put(keyOf(name), null, value, Set.of()))
                    .map(put -> CompletableFuture.runAsync(() -> store.put(put, TIMEOUT), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
    }

    private static String recordWithAValue(VersionedStoreSubject subject) throws InterruptedException {
        VersionedStore store = connect(subject);
        try (Locker locker = open(store)) {
            try (Hold hold = locker.lock("lock/" + LOCKS).acquire()) {
                hold.attach("value", Duration.ofHours(1));
            }
            return store.get(keyOf("lock/" + LOCKS), TIMEOUT).orElseThrow().value();
        }
    }

    /** Ten bytes fill their base32hex digits exactly. */
    private static String keyOf(String name) {
        return "l" + new BigInteger(name.getBytes(UTF_8)).toString(32);
    }

    @Test
    void aThousandIdleShardsCostAFewReadsEach() {
        try (VersionedStoreSubject subject = createSubject();
                MeteredStore first = connect(subject);
                MeteredStore second = connect(subject);
                VersionedStore inspector = connect(subject)) {
            try (Locker one = open(first);
                    Locker two = open(second)) {
                List<ShardMember> members = List.of(join(one, "one"), join(two, "two"));
                Await.until(Duration.ofMinutes(5), "the shards are balanced", () -> areBalanced(members));
                long start = System.nanoTime();
                first.drain();
                second.drain();

                Await.letPass(IDLE);

                Traffic traffic = report(
                        "1,000 shards of 2 members, idle for a minute",
                        first.drain().plus(second.drain()));
                double minutes = (double) (System.nanoTime() - start) / IDLE.toNanos();
                assertThat(areBalanced(members)).isTrue();
                assertThat(traffic.requests() / minutes).isLessThan(10 * SHARDS);
                assertThat(traffic.locks() / minutes).isLessThan(25 * SHARDS);
            }
            assertThat(inspector.scan("l", "", SHARDS, TIMEOUT).items())
                    .as("the locks after the close")
                    .isEmpty();
        }
    }

    private static boolean areBalanced(List<ShardMember> members) {
        return members.stream().allMatch(member -> member.owned().size() == SHARDS / members.size());
    }

    private static ShardMember join(Locker locker, String member) {
        return locker.shards("group", SHARDS).join(member, new ShardListener() {
            @Override
            public void gained(OwnedShard shard) {}

            @Override
            public void lost(OwnedShard shard) {}
        });
    }

    private static MeteredStore connect(VersionedStoreSubject subject) {
        return new MeteredStore(subject.connect(TimeSource.system()));
    }

    private static Locker open(VersionedStore store) {
        OpenRequest request = new OpenRequest(BackendUri.parse("test:store"), TIMEOUT, TimeSource.system());
        return Locker.using(
                VersionedBackend.open(store, request), LockerOptions.defaults().withRequestTimeout(TIMEOUT));
    }

    private Traffic report(String what, Traffic traffic) {
        System.out.println(getClass().getSimpleName() + ": " + what + ": " + traffic);
        return traffic;
    }
}
