package io.locker.testsupport.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.FaultProxy.Direction;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The outage tests that the clients of every network backend must pass against its real server. Each test puts a
 * holder, a waiter without a time limit, a waiter with one, a leader and a second candidate through one fault. Further
 * tests check that a client's load on a failing server stays bounded, and that its calls end in time.
 *
 * <p>A subclass implements {@link #server}, and overrides the other protected methods as far as its server supports
 * them. The tests share one server. Network faults run side by side, each with its own proxy; a fault of the server has
 * the server to itself.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
public abstract class OutageContract {
    /** Restarts and a cluster's own elections do not get faster with a shorter lease. */
    private static final Duration FULL_LEASE = Duration.ofSeconds(30);

    /** A round trip that is long enough for the calls of several threads to overlap. */
    private static final Duration OVERLAP = Duration.ofMillis(40);

    private static final Duration BLOCKED_TIMEOUT = Duration.ofSeconds(2);
    private static final int BLOCKED_TIMEOUTS = 5;

    private final ReadWriteLock serverUse = new ReentrantReadWriteLock();
    private volatile @Nullable TestServer running;

    private interface Scenario {
        void run(TestServer server, FaultProxy proxy, OutageClients clients) throws ExecutionException;
    }

    private interface SoleScenario {
        void run(TestServer server, ProxiedAddress proxied) throws Exception;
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
     * Starts a server whose writes the contract blocks by freezing its replicas, and which the contract stops.
     *
     * @return the server; empty by default, for a backend whose {@link #blockWrites} is a fault of the server itself
     */
    protected Optional<ReplicatedServer> startReplicated() {
        return Optional.empty();
    }

    /**
     * Performs the steps that the backend's documentation requires of an operator after a loss of all data. Does
     * nothing by default.
     *
     * @param server the server, which is running and empty
     */
    protected void afterDataLoss(TestServer server) {}

    /**
     * Makes the server accept connections but complete no write, as a table lock or a missing standby does. No other
     * test uses the server meanwhile. By default, the proxy holds back all responses.
     *
     * @param server the running server
     * @param proxy the proxy of the test's clients
     * @return the fault, which the contract ends
     */
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        proxy.block(Direction.REPLIES);
        return proxy::thaw;
    }

    /**
     * Returns whether a killed server keeps each write that it has confirmed. If not, holds need not survive a restart,
     * but the locks must still pass on with rising tokens.
     *
     * @return true by default
     */
    protected boolean keepsWritesWhenKilled() {
        return true;
    }

    /**
     * Returns how many threads call a client during a pause. Only shared requests let all of them end in time.
     *
     * @return 200 by default; 0 skips the test, for a backend whose callers share no requests
     */
    protected int callersDuringPause() {
        return 200;
    }

    /**
     * Raises the driver's own limit on silence, as a user must who raises the request timeout.
     *
     * @param address the address of a proxy
     * @param timeout the request timeout
     * @return the address unchanged by default
     */
    protected String allowingSilence(String address, Duration timeout) {
        return address;
    }

    /**
     * Provides a fault of a single lock, for a backend whose callers share requests. No other test uses the server
     * meanwhile.
     *
     * @param server the running server
     * @return the fault; empty by default, which skips the test
     */
    protected Optional<StuckLock.Fault> stuckLock(TestServer server) {
        return Optional.empty();
    }

    /**
     * Counts the open connections of the test's only client. Where a request lives on after its client has closed the
     * connection, an override asks the server, and leaves out the connections of the test itself.
     *
     * @param server the running server, whose writes may be blocked
     * @param proxy the proxy of that client
     * @return by default the proxy's count
     */
    protected int openConnections(TestServer server, FaultProxy proxy) {
        return proxy.openConnections();
    }

    /**
     * Counts connection attempts. The contract uses only the difference between two calls, while one client runs.
     *
     * @param server the running server
     * @param proxy the proxy of that client
     * @return by default the proxy's count
     */
    protected long connectionAttempts(TestServer server, FaultProxy proxy) {
        return proxy.connections();
    }

    /**
     * Returns the maximum number of connections of a client with one session, as the backend's page states it.
     *
     * @return 8 by default
     */
    protected int connectionLimit() {
        return 8;
    }

    /**
     * Closes the connections of an idle client, as the server does after its idle timeout. No other test uses the
     * server meanwhile. By default, the proxy closes them.
     *
     * @param server the running server
     * @param proxy the proxy of that client
     */
    protected void closeIdleConnections(TestServer server, FaultProxy proxy) {
        proxy.cut();
    }

    /**
     * Provides a user whose password the server checks. No other test uses the server meanwhile.
     *
     * @param server the running server
     * @return the login, on this server or on one that the subclass stops; empty by default, which skips the test
     */
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        return Optional.empty();
    }

    /**
     * Returns whether the client uses the program's own pool, whose connections a suspension leaves open.
     *
     * @return false by default
     */
    protected boolean borrowsConnections() {
        return false;
    }

    /**
     * Returns whether Locker connects to the host in {@link #proxied}, and the server accepts any name for it.
     *
     * @return by default true unless the client borrows its connections
     */
    protected boolean acceptsAnyHostName() {
        return !borrowsConnections();
    }

    /**
     * Returns whether a new client gets past a frozen address that follows one that refuses connections.
     *
     * @return true by default
     */
    protected boolean passesFrozenAddressOnOpen() {
        return true;
    }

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

    /** The clients have been busy, and a lease is too short to try each of their idle connections in turn. */
    @Test
    final void clientsSurviveASilentDrop() throws ExecutionException {
        // By default no longer than the request timeout, so a heartbeat that waits that long is too late.
        Duration lease = lease().multipliedBy(5).dividedBy(8);
        run(serverUse.readLock(), lease, (server, proxy, clients) -> {
            proxy.delay(OVERLAP);
            clients.fillPools();
            proxy.delay(Duration.ZERO);
            proxy.dropSilently();
            assertSurvived(lease, proxy, clients);
        });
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
     * Only the holder's clock skips the lease, which the backend would honour for longer than the test waits. A last
     * heartbeat arrives unconfirmed, so that the session looks alive in a log too. The outage then outlasts three
     * requests, and none of them arrives.
     */
    @Test
    @Tag("ci")
    final void aLostSessionFreesItsLocksAsSoonAsTheBackendIsBack() throws Exception {
        Duration lease = Await.EVENTUALLY.multipliedBy(5);
        Duration timeout = Duration.ofSeconds(1);
        SkippingTime time = new SkippingTime();
        LockerOptions options = patientOptions().withRequestTimeout(timeout).withTime(time);
        AcquireOptions patiently = AcquireOptions.within(Await.EVENTUALLY);
        String name = UUID.randomUUID().toString();
        runAlone((server, proxied) -> {
            try (Locker holder = OutageClients.connect(() -> open(proxied.address(), options.withLease(lease)))) {
                Hold hold = holder.lock(name).acquire(patiently);
                proxied.proxy().block(Direction.REPLIES);
                time.skip(lease.dividedBy(10));
                Await.letPass(timeout.dividedBy(4));
                stall(proxied.proxy());
                time.skip(lease);
                Await.until("the holder learns of its loss", hold.lost()::isDone);
                Await.letPass(timeout.multipliedBy(7).dividedBy(2));
                proxied.proxy().cut();
                proxied.proxy().thaw();
                try (Locker rival = OutageClients.connect(() -> open(proxied.address(), patientOptions()));
                        Hold next = rival.lock(name).acquire(patiently)) {
                    assertThat(next.token()).isGreaterThan(hold.token());
                }
            }
        });
    }

    /** After a partition, TCP may not retransmit for a long time, so only new connections work at once. */
    @Test
    @Tag("slow")
    final void clientsReturnAfterAPartitionWithoutTheirOldConnections() throws ExecutionException {
        run(serverUse.readLock(), lease(), (server, proxy, clients) -> {
            stall(proxy);
            Await.letPass(lease().multipliedBy(2));
            clients.awaitLoss();
            proxy.dropSilently();
            proxy.thaw();
            long healedAt = System.nanoTime();
            clients.assertHandOver();
            System.out.println(
                    "The clients returned after a partition. test=" + getClass().getSimpleName() + " took="
                            + DurationText.of(Duration.ofNanos(System.nanoTime() - healedAt)));
        });
    }

    @Test
    @Tag("slow")
    final void theClientTriesEveryAddressOfAHostName(@TempDir Path folder) throws Exception {
        assumeTrue(acceptsAnyHostName(), "The test cannot give this server another name.");
        runAlone((server, proxied) -> {
            int port = proxied.proxy().port();
            try (NamedHost host = new NamedHost(folder, port, port)) {
                FaultProxy silent = passesFrozenAddressOnOpen() ? host.second() : host.third();
                FaultProxy working = passesFrozenAddressOnOpen() ? host.third() : host.second();
                silent.freeze();
                try (TestProcess client = host.startClient(proxied.address())) {
                    NamedHost.assertTakesLock(client);
                    silent.cut();
                    silent.thaw();
                    working.freeze();
                    NamedHost.assertTakesLock(client);
                }
            }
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
            if (keepsWritesWhenKilled()
                    && System.nanoTime() - killed < FULL_LEASE.dividedBy(2).toNanos()) {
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

    @Test
    @Tag("ci")
    @SuppressWarnings("try") // the fault lasts for the length of the block
    final void everyCallEndsInTimeWhileWritesAreBlocked() throws Exception {
        LockerOptions options = patientOptions().withRequestTimeout(TimedCalls.TIMEOUT);
        runAlone((server, proxied) -> {
            try (TimedCalls calls = new TimedCalls()) {
                calls.prepare(() -> open(proxied.address(), options));
                try (BlockedWrites fault = blockWrites(server, proxied.proxy())) {
                    calls.assertInTime();
                }
            }
        });
    }

    @Test
    @Tag("ci")
    final void aStuckLockConcernsOnlyItsOwnCaller() throws Exception {
        LockerOptions options = patientOptions().withRequestTimeout(StuckLock.TIMEOUT);
        runAlone((server, proxied) -> {
            Optional<StuckLock.Fault> fault = stuckLock(server);
            assumeTrue(fault.isPresent(), "No fault of this server concerns one lock of a shared request.");
            try (Locker client = OutageClients.connect(() -> open(proxied.address(), options))) {
                StuckLock.assertSparesOtherCallers(client, proxied.proxy(), fault.orElseThrow());
            }
        });
    }

    @Test
    @Tag("ci")
    final void aPauseWithinTheTimeoutFailsNoCall() throws Exception {
        assumeTrue(callersDuringPause() > 0, "Each call has requests of its own.");
        LockerOptions options = patientOptions().withRequestTimeout(ShortPause.TIMEOUT);
        // Other tests' clients would raise the revision floor, which costs each try a request of its own.
        runAlone((server, proxied) -> {
            String address = allowingSilence(proxied.address(), ShortPause.TIMEOUT);
            try (Locker client = OutageClients.connect(() -> open(address, options))) {
                ShortPause.assertFailsNoCall(client, proxied.proxy(), callersDuringPause());
            }
        });
    }

    @Test
    @Tag("ci")
    final void connectionsStayBoundedWhileWritesAreBlocked() throws Exception {
        LockerOptions options = patientOptions().withRequestTimeout(BLOCKED_TIMEOUT);
        runAlone((server, proxied) -> {
            try (Locker client = OutageClients.connect(() -> open(proxied.address(), options))) {
                takeAndRelease(client);
                assertBoundedLoad(server, proxied.proxy(), client, () -> blockWrites(server, proxied.proxy()));
                takeAndRelease(client);
            }
        });
    }

    @Test
    @Tag("slow")
    @SuppressWarnings("try") // the fault lasts for the length of the block
    final void callsAndConnectionsStayBoundedWithoutReplicas() throws Exception {
        Optional<ReplicatedServer> started = startReplicated();
        assumeTrue(started.isPresent(), "The other tests block the writes of the server itself.");
        try (ReplicatedServer server = started.orElseThrow();
                ProxiedAddress proxied = server.proxied()) {
            LockerOptions options = patientOptions().withRequestTimeout(BLOCKED_TIMEOUT);
            try (Locker client = OutageClients.connect(() -> open(proxied.address(), options))) {
                takeAndRelease(client);
                assertBoundedLoad(server.leader(), proxied.proxy(), client, server::blockWrites);
                takeAndRelease(client);
            }
            try (TimedCalls calls = new TimedCalls()) {
                calls.prepare(() -> open(proxied.address(), options.withRequestTimeout(TimedCalls.TIMEOUT)));
                try (BlockedWrites fault = server.blockWrites()) {
                    calls.assertInTime();
                }
            }
        }
    }

    @Test
    @Tag("ci")
    final void aSuspendedClientHasNoConnectionUntilItsNextCall() throws Exception {
        runAlone((server, proxied) -> {
            try (Locker client = OutageClients.connect(() -> open(proxied.address(), patientOptions()))) {
                DistributedLock lock = client.lock(UUID.randomUUID().toString());
                suspend(client, proxied.proxy());
                Hold first = lock.acquire(AcquireOptions.within(Await.EVENTUALLY));
                assertThat(client.suspend())
                        .as("suspended while it holds a lock")
                        .isFalse();
                assertThat(first.release()).isEqualTo(Release.RELEASED);
                suspend(client, proxied.proxy());
                assertThat(lock.inspect().isFree()).isTrue();
                suspend(client, proxied.proxy());
                try (Hold second = lock.tryAcquire().orElseThrow()) {
                    assertThat(second.token()).isGreaterThan(first.token());
                }
            }
        });
    }

    private void suspend(Locker client, FaultProxy proxy) {
        Await.until("the client is suspended", client::suspend);
        if (!borrowsConnections()) {
            Await.until("the client has no connection", () -> proxy.openConnections() == 0);
            int attempts = proxy.connections();
            Await.letPass(Duration.ofSeconds(1));
            assertThat(proxy.connections()).as("connection attempts").isEqualTo(attempts);
        }
    }

    /** A connection counts until the server has noticed its end, so only the lowest of a second's counts is judged. */
    @SuppressWarnings("try") // the callers and the fault last for the length of the block
    private void assertBoundedLoad(TestServer server, FaultProxy proxy, Locker client, Supplier<BlockedWrites> block)
            throws ExecutionException {
        long begin = System.nanoTime();
        long before = connectionAttempts(server, proxy);
        List<Integer> open = new ArrayList<>();
        long attempts;
        try (BlockedWrites fault = block.get();
                BusyCallers callers = new BusyCallers(client)) {
            while (open.size() < BLOCKED_TIMEOUT.toSeconds() * BLOCKED_TIMEOUTS) {
                int lowest = Integer.MAX_VALUE;
                for (int sample = 0; sample < 4; sample++) {
                    Await.letPass(Duration.ofMillis(250));
                    lowest = Math.min(lowest, openConnections(server, proxy));
                }
                open.add(lowest);
            }
            attempts = connectionAttempts(server, proxy) - before;
        }
        long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds() + 1;
        System.out.println("The server blocked writes. open=" + open + " attempts=" + attempts + " seconds=" + seconds);
        assertThat(open).as("open connections, second by second").allMatch(count -> count <= connectionLimit());
        assertThat(attempts)
                .as("connection attempts in %d s", seconds)
                .isLessThanOrEqualTo(seconds * (connectionLimit() + 1));
    }

    @Test
    @Tag("ci")
    final void aConnectionThatWasClosedWhileIdleFailsNoCall() throws Exception {
        runAlone((server, proxied) -> {
            try (Locker client = OutageClients.connect(() -> open(proxied.address(), patientOptions()))) {
                takeAndRelease(client);
                DistributedLock lock = client.lock(UUID.randomUUID().toString());
                Runnable closeIdle = () -> {
                    closeIdleConnections(server, proxied.proxy());
                    Await.letPass(Duration.ofMillis(300));
                };
                closeIdle.run();
                Hold hold = lock.tryAcquire().orElseThrow();
                closeIdle.run();
                assertThat(lock.inspect().holders()).hasSize(1);
                closeIdle.run();
                assertThat(hold.release()).isEqualTo(Release.RELEASED);
            }
        });
    }

    @Test
    @Tag("ci")
    final void refusedLoginsAreReportedAndBackOff(@TempDir Path folder) throws Exception {
        runAlone((server, _) -> {
            Optional<PasswordLogin> login = passwordLogin(server);
            assumeTrue(login.isPresent(), "The server checks no password when a client connects.");
            try (RefusedLogins logins =
                    new RefusedLogins(login.orElseThrow(), folder, address -> open(address, patientOptions()))) {
                logins.assertBackoff(
                        () -> connectionAttempts(server, logins.proxied().proxy()));
                logins.assertNewClientIsRefused();
            }
        });
    }

    /** Returns options with which neither a lease nor a request ends by itself, and each acquire asks the server. */
    private static LockerOptions patientOptions() {
        return LockerOptions.defaults()
                .withLease(FULL_LEASE.multipliedBy(2))
                .withRequestTimeout(Await.SOON)
                .withKeptLocks(false);
    }

    private static void takeAndRelease(Locker client) throws InterruptedException {
        client.lock(UUID.randomUUID().toString())
                .acquire(AcquireOptions.within(Await.EVENTUALLY))
                .close();
    }

    private void runAlone(SoleScenario scenario) throws Exception {
        TestServer server = Objects.requireNonNull(running);
        serverUse.writeLock().lock();
        try (ProxiedAddress proxied = proxied(server)) {
            scenario.run(server, proxied);
        } finally {
            serverUse.writeLock().unlock();
        }
    }

    private static void stall(FaultProxy proxy) {
        proxy.block(Direction.REQUESTS);
        proxy.block(Direction.REPLIES);
    }

    private void assertSurvived(Duration lease, Consumer<FaultProxy> fault) throws ExecutionException {
        run(serverUse.readLock(), lease, (server, proxy, clients) -> {
            fault.accept(proxy);
            assertSurvived(lease, proxy, clients);
        });
    }

    /** Watches for more than a lease, so that a hold survives only if it is renewed after the fault began. */
    private static void assertSurvived(Duration lease, FaultProxy proxy, OutageClients clients)
            throws ExecutionException {
        clients.assertUndisturbedAfter(lease.dividedBy(2));
        proxy.thaw();
        clients.assertUndisturbedAfter(lease.multipliedBy(3).dividedBy(4));
        clients.assertHandOver();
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
