package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.etcd.proto.KeyValue;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.testkit.Await;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EtcdGuardTest {
    private final EtcdTestStore place = EtcdTestStore.shared();
    private final EtcdGuard guard = EtcdGuard.open(place.address(), Await.SOON);

    @AfterEach
    void close() {
        guard.close();
        place.close();
    }

    private static Offer offer(long token) {
        return new Offer("orders/42", new FencingToken(token));
    }

    private String key(long token) {
        return place.path() + "/data/" + token;
    }

    private void write(long token) {
        guard.write(offer(token), Map.of(key(token), Long.toString(token).getBytes(UTF_8)), Set.of());
    }

    private List<Long> writtenInOrder() {
        return place.entries("/data/").stream()
                .sorted(Comparator.comparingLong(KeyValue::getModRevision))
                .map(entry -> Long.parseLong(entry.getValue().toStringUtf8()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {9_999, Long.MAX_VALUE - 1})
    void aStaleHolderCannotWriteAfterALaterOne(long earlier) {
        write(earlier);
        guard.show(offer(earlier + 1));

        assertThatThrownBy(() -> guard.write(offer(earlier), Map.of(), Set.of(key(earlier))))
                .isInstanceOfSatisfying(
                        StaleTokenException.class,
                        e -> assertThat(e.seen().value()).isEqualTo(earlier + 1));
        assertThat(writtenInOrder()).containsExactly(earlier);

        guard.write(offer(earlier + 1), Map.of(), Set.of(key(earlier)));
        assertThat(writtenInOrder()).isEmpty();
        guard.show(new Offer("another", new FencingToken(2_000)));
    }

    @Test
    void tooManyKeysAreRefusedAndRaiseNoToken() {
        Set<String> keys = IntStream.range(0, 128).mapToObj(this::key).collect(Collectors.toSet());

        assertThatThrownBy(() -> guard.write(offer(3_000), Map.of(), keys))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("--max-txn-ops");
        write(2_000);
    }

    @Test
    void racingWritersSucceedOnlyInTokenOrder() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);

        threads.invokeAll(IntStream.range(0, 200)
                .mapToObj(i -> Executors.callable(() -> write(9_900L + (i ^ 7))))
                .toList());
        threads.shutdown();

        assertThat(writtenInOrder()).isSorted().endsWith(10_099L);
    }
}
