package io.locker.testsupport;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.testkit.Await;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ObservedHold;
import io.locker.testkit.check.ResourceAccess;
import io.locker.testkit.check.TokenOrder;
import io.locker.testkit.process.RetryingClientOpener;
import io.locker.testkit.resource.MemoryFencedResource;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract tests for a replicated store whose leader is killed or frozen while clients contend for a lock. */
public abstract class StoreFailoverContract {
    private static final Duration LEASE = Duration.ofSeconds(4);
    private static final Duration RECOVERY = LEASE.plusSeconds(2);
    private static final int CLIENTS = 4;

    private final MemoryFencedResource resource = new MemoryFencedResource();
    private final Queue<ObservedHold> holds = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> lastGrants = new ConcurrentHashMap<>();
    private final List<List<FaultProxy>> proxies = new ArrayList<>();
    private volatile boolean ending;

    /** Constructor for subclasses to call. */
    protected StoreFailoverContract() {}

    /**
     * Starts servers for one test.
     *
     * @param size the number of servers
     * @return the cluster, which the suite closes
     */
    protected abstract TestCluster startCluster(int size);

    /**
     * Waits until a restarted server can confirm writes, so that the next leader's death leaves a majority. The default
     * does nothing, which suits a store that elects no leader without such a majority.
     *
     * @param cluster a cluster of three
     */
    protected void awaitReplication(TestCluster cluster) {}

    @Test
    @Tag("slow")
    final void locksSurviveTheDeathOfThreeLeadersInTurn() throws Exception {
        underLoad(3, cluster -> {
            for (int round = 0; round < 3; round++) {
                TestServer leader = cluster.leader();
                leader.kill();
                awaitEverybody(cluster, RECOVERY);
                leader.restart();
                awaitReplication(cluster);
                awaitEverybody(cluster, RECOVERY);
            }
        });
    }

    @Test
    final void aFrozenLeaderThatComesBackGrantsNothingTwice() throws Exception {
        underLoad(3, StoreFailoverContract::leaderFirst, cluster -> {
            TestServer leader = cluster.leader();
            leader.freeze();
            awaitEverybody(cluster, Await.SOON);
            leader.thaw();
            awaitEverybody(cluster, Await.SOON);
        });
    }

    @Test
    @Tag("slow")
    final void tokensKeepRisingAfterTheOnlyServerWasKilled() throws Exception {
        underLoad(1, cluster -> {
            TestServer server = cluster.leader();
            server.kill();
            server.restart();
            awaitEverybody(cluster, RECOVERY);
        });
    }

    @Test
    @Tag("slow")
    final void clientsRecoverFromNetworkFaultsWhileLeadersDie() throws Exception {
        underLoad(3, this::throughProxies, cluster -> {
            for (List<FaultProxy> frozen : proxies.subList(0, 3)) {
                proxies.forEach(client -> client.forEach(FaultProxy::cut));
                awaitClients(CLIENTS, RECOVERY);

                frozen.forEach(FaultProxy::freeze);
                Await.letPass(LEASE);
                awaitClients(CLIENTS - 1, RECOVERY.minus(LEASE));

                TestServer leader = cluster.leader();
                leader.kill();
                frozen.forEach(FaultProxy::thaw);
                awaitClients(CLIENTS, RECOVERY);
                leader.restart();
                awaitReplication(cluster);
            }
        });
    }

    /** Returns an address with which a client that takes the servers in order starts at the leader. */
    private static String leaderFirst(TestCluster cluster) {
        List<Integer> ports = new ArrayList<>(cluster.ports());
        Collections.swap(ports, 0, ports.indexOf(cluster.leader().port()));
        return cluster.url(ports);
    }

    /** Returns the address for one more client, with a proxy of its own in front of each server. */
    private String throughProxies(TestCluster cluster) {
        List<FaultProxy> own = cluster.ports().stream().map(FaultProxy::new).toList();
        proxies.add(own);
        return cluster.url(own.stream().map(FaultProxy::port).toList());
    }

    private void underLoad(int size, Consumer<TestCluster> harm) throws ExecutionException {
        underLoad(size, TestCluster::url, harm);
    }

    private void underLoad(int size, Function<TestCluster, String> address, Consumer<TestCluster> harm)
            throws ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (TestCluster cluster = startCluster(size)) {
            List<Future<Boolean>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> {
                        String url = address.apply(cluster);
                        return threads.submit(() -> work(url, "client" + i));
                    })
                    .toList();
            awaitEverybody(cluster, Duration.ofMinutes(1));
            harm.accept(cluster);
            ending = true;
            for (Future<Boolean> client : clients) {
                assertThat(Await.get(client, Duration.ofMinutes(1))).isTrue();
            }
        } finally {
            ending = true;
            threads.shutdownNow();
            proxies.forEach(client -> client.forEach(FaultProxy::close));
        }
        assertThat(MutualExclusion.atResource(resource.accesses())).isEmpty();
        assertThat(MutualExclusion.inTime(List.copyOf(holds))).isEmpty();
        assertThat(TokenOrder.check(List.copyOf(holds))).isEmpty();
    }

    /** The time counts from the moment at which the cluster has a leader. */
    private void awaitEverybody(TestCluster cluster, Duration atMost) {
        cluster.leader();
        awaitClients(CLIENTS, atMost);
    }

    /** Waits until so many clients have had the lock from now on. */
    private void awaitClients(int count, Duration atMost) {
        long since = System.nanoTime();
        Await.until(
                atMost,
                count + " clients have had the lock again",
                () -> lastGrants.values().stream()
                                .filter(granted -> granted - since > 0)
                                .count()
                        >= count);
    }

    private boolean work(String url, String who) throws InterruptedException {
        try (Locker locker = RetryingClientOpener.patiently(
                url, LockerOptions.defaults().withKeptLocks(false).withLease(LEASE))) {
            while (!ending) {
                long asked = System.nanoTime();
                try (Hold hold = locker.lock("contended").acquire(within(Await.SOON))) {
                    use(hold, who, asked);
                } catch (LockException noTurn) {
                    // The cluster was away for too long: ask again.
                }
            }
        }
        return true;
    }

    private void use(Hold hold, String who, long asked) {
        long granted = System.nanoTime();
        resource.access(hold.token(), who, ResourceAccess.Kind.ENTER);
        Await.letPass(Duration.ofMillis(2));
        resource.access(hold.token(), who, ResourceAccess.Kind.LEAVE);
        ObservedHold.Times times = new ObservedHold.Times(asked, granted, granted, System.nanoTime());
        if (hold.isValid()) {
            holds.add(new ObservedHold(who, hold.mode(), 0, hold.token().value(), times));
            lastGrants.put(who, granted);
        }
    }
}
