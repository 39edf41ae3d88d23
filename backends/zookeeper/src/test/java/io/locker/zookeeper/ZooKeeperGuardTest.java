package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ZooKeeperGuardTest {
    private final ZooKeeperTestStore place = ZooKeeperTestStore.shared();
    private final ZooKeeperGuard guard =
            new ZooKeeperGuard(place.client(), place.path() + "/fences", ZooDefs.Ids.OPEN_ACL_UNSAFE);

    @AfterEach
    void close() {
        place.close();
    }

    private static Offer offer(long token) {
        return new Offer("orders/42", new FencingToken(token));
    }

    private Stat write(long token) throws Exception {
        Op write = Op.setData(place.path(), Long.toString(token).getBytes(UTF_8), -1);
        return ((OpResult.SetDataResult)
                        guard.multi(offer(token), List.of(write)).get(0))
                .getStat();
    }

    @Test
    void aStaleHolderCannotWriteAfterALaterOne() throws Exception {
        write(9_999);
        write(9_999);
        guard.show(offer(10_000));

        assertThatThrownBy(() -> write(9_999))
                .isInstanceOfSatisfying(
                        StaleTokenException.class,
                        e -> assertThat(e.seen().value()).isEqualTo(10_000));
        assertThat(write(10_000).getVersion()).isEqualTo(3);
        guard.show(new Offer("another", new FencingToken(2_000)));
    }

    @Test
    void aFailedOperationIsRethrownAndDoesNotRaiseTheToken() throws Exception {
        assertThatThrownBy(() -> guard.multi(offer(3_000), List.of(Op.delete(place.path() + "/none", -1))))
                .isInstanceOf(KeeperException.NoNodeException.class);

        assertThat(write(2_000).getVersion()).isEqualTo(1);
    }

    @Test
    void racingWritersSucceedOnlyInTokenOrder() throws Exception {
        Map<Integer, Long> tokensByVersion = new ConcurrentHashMap<>();
        List<Callable<Boolean>> writers = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            long token = 2_000L + (i ^ 7) / 2;
            writers.add(() -> {
                try {
                    return tokensByVersion.put(write(token).getVersion(), token) == null;
                } catch (StaleTokenException late) {
                    return late.seen().value() > token;
                }
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(8);
        List<Future<Boolean>> outcomes = threads.invokeAll(writers);
        threads.shutdown();

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome.get()).isTrue());
        assertThat(List.copyOf(new TreeMap<>(tokensByVersion).values()))
                .isSorted()
                .endsWith(2_099L);
    }
}
