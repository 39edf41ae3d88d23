package io.locker.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.ScanPage;
import io.locker.versioned.VersionedBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a versioned store promises of its four operations. */
abstract class VersionedItemTests extends VersionedStoreContractPart {
    private static final int RACERS = 4;

    @Test
    void anotherClientReadsTheValueAndItsVersion() {
        VersionedStore other = anotherClient();
        assertThat(other.get(KEY, TIMEOUT)).isEmpty();

        String first = write(KEY, null, "one");
        assertThat(other.get(KEY, TIMEOUT)).contains(new Item(KEY, "one", first));

        String second = write(KEY, first, "two");
        assertThat(other.get(KEY, TIMEOUT)).contains(new Item(KEY, "two", second));
    }

    @Test
    void anExistingKeyIsNotCreatedAgain() {
        write(KEY, null, "one");

        assertThat(put(anotherClient(), KEY, null, "two")).isEmpty();
        assertThat(valueOf(KEY)).contains("one");
    }

    @Test
    void anOutdatedVersionNeitherWritesNorDeletes() {
        String old = write(KEY, null, "one");
        write(KEY, old, "two");

        assertThat(put(store(), KEY, old, "three")).isEmpty();
        assertThat(store().delete(KEY, old, TIMEOUT)).isFalse();
        assertThat(valueOf(KEY)).contains("two");
    }

    @Test
    void theVersionOfADeletedKeyNeitherWritesNorDeletes() {
        String version = write(KEY, null, "one");
        assertThat(anotherClient().delete(KEY, version, TIMEOUT)).isTrue();

        assertThat(put(store(), KEY, version, "two")).isEmpty();
        assertThat(store().delete(KEY, version, TIMEOUT)).isFalse();
        assertThat(valueOf(KEY)).isEmpty();
    }

    @Test
    void aVersionDoesNotReturnWhenAKeyIsCreatedAgain() {
        String old = write(KEY, null, "one");
        store().delete(KEY, old, TIMEOUT);

        assertThat(put(anotherClient(), KEY, null, "two")).get().isNotEqualTo(old);
        assertThat(put(store(), KEY, old, "three")).isEmpty();
        assertThat(store().delete(KEY, old, TIMEOUT)).isFalse();
    }

    @Test
    void anyTextIsKeptUnchanged() {
        String text = " 'a' \"b\" \\ % _ $1 ?1 \r\n\t\u0001\u007f \u00fc e\u0301 \u2028 \u6f22 \ud83d\udd12 \n ";

        write(KEY, null, text);

        assertThat(valueOf(KEY)).contains(text);
    }

    @Test
    void aValueOfTheMaximumSizeIsKept() {
        String version = null;
        for (String unit : List.of("x", "\u6f22", "\"")) {
            String text = unit.repeat(store().maxValueBytes() / unit.getBytes(UTF_8).length);

            version = write(KEY, version, text);

            assertThat(valueOf(KEY).map(text::equals)).as("a value of %s", unit).contains(true);
        }
    }

    @Test
    void theShortestAndTheLongestKeysAreKeptApart() {
        String stem = "l".repeat(VersionedStore.MAX_KEY_LENGTH - 1);
        List<String> keys = List.of("l", stem, stem + "0", stem + "z");

        keys.forEach(key -> write(key, null, "value of " + key));

        keys.forEach(key -> assertThat(valueOf(key)).contains("value of " + key));
        assertThat(list("l", "", 10)).isEqualTo(keys);
        assertThat(list(stem + "0", "", 10)).containsExactly(stem + "0");
    }

    @Test
    void aListHasTheItemsWithThePrefixInOrder() {
        List<String> sorted = List.of("l0", "l00", "l09", "l0a", "l9", "la", "laa", "lch", "lcz", "lz", "lzz");
        List<Item> items = new ArrayList<>();
        for (int i = sorted.size() - 1; i >= 0; i--) {
            items.add(0, new Item(sorted.get(i), "value " + i, write(sorted.get(i), null, "value " + i)));
        }
        write("f", null, "floor");
        write("sl0", null, "session");

        assertThat(anotherClient().list("l", "", 100, TIMEOUT)).isEqualTo(items);
        assertThat(list("l0", "", 100)).containsExactly("l0", "l00", "l09", "l0a");
        assertThat(list("lz", "", 100)).containsExactly("lz", "lzz");
        assertThat(list("s", "", 100)).containsExactly("sl0");
        assertThat(list("lb", "", 100)).isEmpty();
    }

    @Test
    void aPageStartsAfterTheGivenKeyEvenIfItIsAbsent() {
        List.of("la", "lc", "le", "lg").forEach(key -> write(key, null, "value"));
        store().delete("le", store().get("le", TIMEOUT).orElseThrow().version(), TIMEOUT);

        assertThat(list("l", "", 2)).containsExactly("la", "lc");
        assertThat(list("l", "la", 2)).containsExactly("lc", "lg");
        assertThat(list("l", "lb", 1)).containsExactly("lc");
        assertThat(list("l", "lg", 2)).isEmpty();
        assertThat(list("lc", "l", 2)).containsExactly("lc");
        assertThat(list("lc", "lz", 2)).isEmpty();
    }

    @Test
    void exactlyOneOfSeveralConcurrentWritesSucceeds() throws Exception {
        List<VersionedStore> clients = List.of(store(), anotherClient());
        for (int round = 0; round < 10; round++) {
            String value = "round " + round + " racer ";
            assertThat(winners(
                            i -> put(clients.get(i % 2), KEY, null, value + i).isPresent()))
                    .as("creations")
                    .isOne();

            String version = store().get(KEY, TIMEOUT).orElseThrow().version();
            assertThat(winners(i -> i < RACERS / 2
                            ? put(clients.get(i % 2), KEY, version, value + i + " again")
                                    .isPresent()
                            : clients.get(i % 2).delete(KEY, version, TIMEOUT)))
                    .as("updates and deletes")
                    .isOne();

            store().get(KEY, TIMEOUT).ifPresent(item -> store().delete(KEY, item.version(), TIMEOUT));
        }
    }

    @Test
    void aScanReturnsEachItemWithThePrefixOnce() {
        List<Item> written = IntStream.range(0, 6)
                .mapToObj(i -> new Item("la" + i, "value" + i, write("la" + i, null, "value" + i)))
                .toList();
        write("lb", null, "another prefix");
        write("sa", null, "another kind");

        List<Item> scanned = new ArrayList<>();
        String cursor = "";
        do {
            ScanPage page = store().scan("la", cursor, 2, TIMEOUT);
            assertThat(page.items()).hasSizeLessThanOrEqualTo(2);
            scanned.addAll(page.items());
            assertThat(scanned).doesNotHaveDuplicates();
            cursor = page.cursor();
        } while (!cursor.isEmpty());

        assertThat(scanned).containsExactlyInAnyOrderElementsOf(written);
    }

    @Test
    void aCallSucceedsOnAnInterruptedThread() {
        boolean stillInterrupted;
        Thread.currentThread().interrupt();
        try {
            VersionedBackend.open(anotherClient(), REQUEST).close();
        } finally {
            stillInterrupted = Thread.interrupted();
        }

        assertThat(valueOf("f")).as("the key that opening writes").isPresent();
        assertThat(stillInterrupted).isTrue();
    }

    @Test
    void aSuspendedStoreConnectsAgain() {
        write(KEY, null, "one");

        store().suspend();

        assertThat(valueOf(KEY)).contains("one");
    }

    private List<String> list(String prefix, String after, int limit) {
        return store().list(prefix, after, limit, TIMEOUT).stream()
                .map(Item::key)
                .toList();
    }

    private static int winners(IntPredicate racer) throws Exception {
        CyclicBarrier start = new CyclicBarrier(RACERS);
        List<Callable<Boolean>> calls = IntStream.range(0, RACERS)
                .<Callable<Boolean>>mapToObj(i -> () -> {
                    start.await();
                    return racer.test(i);
                })
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(RACERS);
        try {
            int winners = 0;
            for (Future<Boolean> won : threads.invokeAll(calls)) {
                winners += won.get() ? 1 : 0;
            }
            return winners;
        } finally {
            threads.shutdownNow();
        }
    }
}
