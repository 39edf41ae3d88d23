package io.locker.testkit.outage;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testkit.server.FaultProxy;
import io.locker.testkit.server.FaultProxy.Direction;
import io.locker.testkit.server.ServerLaunchConfig;
import io.locker.testkit.server.TestServer;
import io.locker.testkit.server.TestServers;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The outage tests that the clients of every network backend must pass against its real server. Each test puts a
 * holder, a waiter without a time limit, a waiter with one, a leader and a second candidate through one fault.
 *
 * <p>A subclass implements {@link #server}, and {@link #startCluster} if the backend can use several nodes. The tests
 * share one server. Network faults run side by side, each with its own proxy; a restart has the server to itself.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
public abstract class OutageContract {
    /** Restarts and a cluster's own elections do not get faster with a shorter lease. */
    private static final Duration FULL_LEASE = Duration.ofSeconds(30);

    private final ReadWriteLock serverUse = new ReentrantReadWriteLock();
    private volatile @Nullable TestServer running;

    private interface Scenario {
        void run(TestServer server, FaultProxy proxy, OutageClients clients) throws ExecutionException;
    }

    /** Constructor for subclasses to call. */
    protected OutageContract() {}

    /**
     * Describes the server that the contract starts.
     *
     * @return a single server that keeps its data when its process is killed
     */
    protected abstract ServerLaunchConfig server();

    /**
     * Returns the address for one test's clients.
     *
     * @param server the running server
     * @return an address that contains {@code 127.0.0.1:port}; the server's URL by default
     */
    protected String address(TestServer server) {
        return server.url();
    }

    /**
     * Starts the proxy for one test's clients.
     *
     * @param server the running server
     * @return by default {@link #address}, with a proxy in front of the server's port
     */
    protected ProxiedAddress proxied(TestServer server) {
        return ProxiedAddress.of(address(server), server.port());
    }

    /**
     * Opens a client.
     *
     * @param address the address of a proxy or a cluster
     * @param options the default options with the test's lease
     * @return the client, which the contract closes
     */
    protected Locker open(String address, LockerOptions options) {
        return Locker.open(address, options);
    }

    /**
     * Returns the lease for network faults. An outage that holds must survive lasts half of it.
     *
     * @return 8 seconds by default
     */
    protected Duration lease() {
        return Duration.ofSeconds(8);
    }

    /**
     * Starts a cluster, which the contract stops.
     *
     * @return the cluster; empty by default, for a backend that uses only one node
     */
    protected Optional<OutageCluster> startCluster() {
        return Optional.empty();
    }

    /**
     * Performs the steps that the backend's documentation requires of an operator after a loss of all data. Does
     * nothing by default.
     *
     * @param server the server, which is running and empty
     */
    protected void afterDataLoss(TestServer server) {}

    @BeforeAll
    final void startServer() {
        running = TestServers.own(server());
    }

    @AfterAll
    final void stopServer() {
        Optional.ofNullable(running).ifPresent(TestServer::close);
    }

    @Test
    final void clientsSurviveAReset() throws ExecutionException {
        assertSurvived(lease(), FaultProxy::reset);
    }

    @Test
    final void clientsSurviveASilentDrop() throws ExecutionException {
        // By default no longer than the request timeout, so a heartbeat that waits that long is too late.
        assertSurvived(lease().multipliedBy(5).dividedBy(8), FaultProxy::dropSilently);
    }

    @Test
    final void clientsSurviveDroppedRequests() throws ExecutionException {
        assertSurvived(lease(), proxy -> proxy.block(Direction.REQUESTS));
    }

    @Test
    final void clientsSurviveDroppedReplies() throws ExecutionException {
        assertSurvived(lease(), proxy -> proxy.block(Direction.REPLIES));
    }

    @Test
    final void clientsSurviveAStall() throws ExecutionException {
        assertSurvived(lease(), OutageContract::stall);
    }

    /** The loss also proves that no connection bypasses the proxy. */
    @Test
    final void aStallBeyondTheLeaseEndsHoldsButNoWait() throws ExecutionException {
        run(serverUse.readLock(), lease(), (server, proxy, clients) -> {
            stall(proxy);
            Await.letPass(lease().plus(lease().dividedBy(4)));
            clients.awaitLoss();
            proxy.thaw();
            clients.assertHandOver();
        });
    }

    /**
     * Kills and restarts the server. Holds must survive unless the start takes half a lease, as it can on a busy
     * machine. Where a start is costly, override this test to tag it.
     *
     * @throws ExecutionException if an awaited future completes exceptionally
     */
    @Test
    protected void clientsSurviveARestart() throws ExecutionException {
        run(serverUse.writeLock(), FULL_LEASE, (server, proxy, clients) -> {
            long killed = System.nanoTime();
            server.kill();
            server.restart();
            if (System.nanoTime() - killed < FULL_LEASE.dividedBy(2).toNanos()) {
                clients.awaitGrantsOnBackend();
                // Long enough for a heartbeat, which would reveal a lost session.
                clients.assertUndisturbedAfter(FULL_LEASE.dividedBy(10));
            }
            clients.assertHandOver();
        });
    }

    /**
     * Restarts the server without its data. Where a start is costly, override this test to tag it.
     *
     * @throws ExecutionException if an awaited future completes exceptionally
     */
    @Test
    protected void clientsRecoverFromAnEmptyRestart() throws ExecutionException {
        run(serverUse.writeLock(), lease(), (server, proxy, clients) -> {
            server.restartEmpty();
            afterDataLoss(server);
            clients.awaitLoss();
            clients.assertHandOver();
        });
    }

    @Test
    @Tag("slow")
    final void clientsSurviveAFrozenClusterNode() throws ExecutionException {
        Optional<OutageCluster> started = startCluster();
        assumeTrue(started.isPresent(), "The backend uses only one node.");
        try (OutageCluster cluster = started.orElseThrow();
                OutageClients clients = clients(cluster.address(), FULL_LEASE)) {
            cluster.freezeNode().run();
            clients.assertUndisturbedAfter(FULL_LEASE);
            clients.assertHandOver();
        }
    }

    private static void stall(FaultProxy proxy) {
        proxy.block(Direction.REQUESTS);
        proxy.block(Direction.REPLIES);
    }

    /** Watches for more than a lease, so that a hold survives only if it is renewed after the fault began. */
    private void assertSurvived(Duration lease, Consumer<FaultProxy> fault) throws ExecutionException {
        run(serverUse.readLock(), lease, (server, proxy, clients) -> {
            fault.accept(proxy);
            clients.assertUndisturbedAfter(lease.dividedBy(2));
            proxy.thaw();
            clients.assertUndisturbedAfter(lease.multipliedBy(3).dividedBy(4));
            clients.assertHandOver();
        });
    }

    private void run(Lock use, Duration lease, Scenario scenario) throws ExecutionException {
        TestServer server = Objects.requireNonNull(running);
        use.lock();
        try (ProxiedAddress proxied = proxied(server);
                OutageClients clients = clients(proxied.address(), lease)) {
            scenario.run(server, proxied.proxy(), clients);
        } finally {
            use.unlock();
        }
    }

    private OutageClients clients(String address, Duration lease) throws ExecutionException {
        return new OutageClients(() -> open(address, LockerOptions.defaults().withLease(lease)));
    }
}
