package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.MultiHold;
import io.locker.redis.support.NoInfoInScripts;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a promotion or a restart, the server makes no new grant for a lease. */
@Tag("ci")
@Timeout(120)
class RedisGrantPauseTest {
    private static final LockName NAME = new LockName("orders/42");

    /** A pause of this length outlasts each test. */
    private static final Duration LEASE = Duration.ofMinutes(10);

    private static final LockerOptions OPTIONS =
            LockerOptions.defaults().withLease(LEASE).withRequestTimeout(Await.SOON);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final TestServer server = start("--repl-diskless-sync-delay", "0");

    /** Chooses the version of the server. */
    ServerLaunchConfig version(RedisLaunchConfig config) {
        return config;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.add(resource);
        return resource;
    }

    private TestServer start(String... options) {
        return closedLater(TestServers.own(version(RedisLaunchConfig.PLAIN.with(options))));
    }

    private Locker client(String address) {
        return closedLater(Locker.open(address, OPTIONS));
    }

    private StoreBackend store(String address) {
        return closedLater(RedisTestStore.open(address));
    }

    private StoreBackend storeWithSession(String id, Duration lease) {
        StoreBackend store = store(server.url());
        store.sessions().open(new NewSession(id, lease, "test"), new WakeRecorder());
        return store;
    }

    private void ask(String... command) {
        ReplicatedShard.ask(server, command);
    }

    private void restart() {
        server.kill();
        server.restart();
    }

    /** Makes the server a replica and promotes it, in one step, so that no client's connection notices. */
    private void promoteInPlace() {
        try (RedisConsole console = RedisConsole.of(server.port())) {
            console.ask("MULTI");
            console.ask("REPLICAOF", "127.0.0.1", Integer.toString(TestServers.freePort()));
            console.ask("REPLICAOF", "NO", "ONE");
            console.ask("EXEC");
        }
    }

    private TestServer startReplica() {
        TestServer replica = start("--replicaof", "127.0.0.1", Integer.toString(server.port()));
        try (RedisConsole console = RedisConsole.of(server.port())) {
            console.awaitReplica();
        }
        return replica;
    }

    /** Moves the beginning of the pause into the past. */
    private void letPauseEndIn(Duration time) {
        try (RedisConsole console = RedisConsole.of(server.port())) {
            String[] words =
                    console.ask("HGET", "{locker}:server", "server").text().split(" ", -1);
            words[3] =
                    Long.toString(Long.parseLong(words[3]) - LEASE.minus(time).toNanos() / 1_000);
            console.ask("HSET", "{locker}:server", "server", String.join(" ", words));
        }
    }

    private static Duration pauseOf(StoreBackend store) {
        LockRecord record = store.read(NAME);
        return Duration.ofNanos(record.isPaused() ? (record.pausedUntil() - record.now()) * 1_000 : 0);
    }

    private static void assertPaused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        failure -> assertThat(failure.mayPass()).isTrue())
                .hasMessageMatching(
                        "The store grants no lock for now, because a failover or a restart .* remaining=\\d.*");
    }

    @Test
    void aNewServerAnEmptiedOneAndALostConnectionCauseNoPause() {
        Locker client = client(server.url());
        assertThat(client.lock("new").tryAcquire()).isPresent();

        ask("CLIENT", "KILL", "USER", "default", "SKIPME", "yes");
        assertThat(client.lock("reconnected").tryAcquire()).isPresent();

        startReplica();
        assertThat(client.lock("first replica").tryAcquire()).isPresent();

        ask("FLUSHALL");
        assertThat(client.lock("emptied").inspect().holders()).isEmpty();
        assertThat(client(server.url()).lock("emptied").tryAcquire()).isPresent();
    }

    @Test
    void aHolderThatFindsItsServerEmptyPausesNewClients() throws Exception {
        Hold forgotten = client(server.url()).lock(NAME.value()).tryAcquire().orElseThrow();
        restart();
        Await.get(forgotten.lost().toCompletableFuture());

        Locker other = client(server.url());
        assertPaused(() -> other.lock(NAME.value()).tryAcquire());
        assertPaused(() -> other.lock("any").acquire(within(Duration.ofMillis(50))));
        assertPaused(() -> other.job("nightly").runOnceFor(Instant.now(), hold -> {}));
        assertThat(Examination.of(new RedisBackendProvider(), server.url()).findings())
                .anyMatch(finding -> finding.matches("ACQUIRE PROGRESS Redis grants no lock for now.* remaining=.*"));
    }

    @Test
    void aHeartbeatOrACloseIsEnoughToWriteThePause() {
        StoreBackend first = storeWithSession("first", LEASE);
        restart();
        assertThat(first.sessions().beat("first")).isFalse();
        assertThat(pauseOf(store(server.url()))).isGreaterThan(LEASE.dividedBy(2));

        StoreBackend second = storeWithSession("second", LEASE);
        restart();
        second.sessions().close("second");
        assertThat(pauseOf(store(server.url()))).isGreaterThan(LEASE.dividedBy(2));
    }

    @Test
    void aNewClientSeesThePromotionOfAReplica() {
        storeWithSession("holder", LEASE);
        TestServer replica = startReplica();

        ReplicatedShard.ask(replica, "REPLICAOF", "NO", "ONE");

        assertThat(pauseOf(store(replica.url()))).isBetween(LEASE.dividedBy(2), LEASE);
    }

    @Test
    void aNewClientSeesAPromotionInACluster() {
        ReplicatedShard shard = closedLater(new ReplicatedShard());
        store(shard.primary.url()).sessions().open(new NewSession("s", LEASE, "test"), new WakeRecorder());
        try (RedisConsole console = RedisConsole.of(shard.primary.port())) {
            console.awaitReplica();
        }

        shard.promoteReplica();

        assertThat(pauseOf(store(shard.replica.url()))).isBetween(LEASE.dividedBy(2), LEASE);
    }

    @Test
    void thePauseLastsTheLongestLeaseAndLaterClientsDoNotExtendIt() {
        storeWithSession("short", LEASE.dividedBy(4));
        StoreBackend late = storeWithSession("long", LEASE);
        storeWithSession("twin", LEASE).close();
        storeWithSession("closed", Duration.ofDays(1)).close();
        assertThat(late.sessions().beat("long")).isTrue();
        ask("SAVE");
        restart();

        StoreBackend first = store(server.url());
        long end = first.read(NAME).pausedUntil();

        assertThat(pauseOf(first)).isBetween(LEASE.dividedBy(2), LEASE);
        assertThat(late.read(NAME).pausedUntil()).isEqualTo(end);
        assertThat(storeWithSession("new", Duration.ofDays(1)).read(NAME).pausedUntil())
                .isEqualTo(end);
    }

    @Test
    void aClientThatComesALeaseAfterTheRestartDoesNotWait() {
        StoreBackend idle = storeWithSession("idle", Duration.ofMillis(500));
        ask("SAVE");
        restart();
        try (RedisConsole console = RedisConsole.of(server.port())) {
            Await.until("a lease has passed", () -> Long.parseLong(console.fact("server", "uptime_in_seconds")) >= 2);
        }

        assertThat(pauseOf(idle)).isZero();
    }

    @Test
    void aNewClientWaitsUntilAnEmptyServerHasBeenUpForThreeSeconds() throws Exception {
        Locker openedBefore = client(server.url());
        long before = System.nanoTime();
        restart();
        assertThat(client(server.url() + "?prefix=eager&maxGrantPause=0")
                        .lock("a")
                        .tryAcquire())
                .isPresent();
        Future<Long> grantedAt = CompletableFuture.supplyAsync(() -> {
            openedBefore.lock("a").tryAcquire().orElseThrow().close();
            return System.nanoTime();
        });

        assertThat(client(server.url() + "?prefix=other").lock("a").tryAcquire())
                .isPresent();

        assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofSeconds(3));
        assertThat(Duration.ofNanos(Await.get(grantedAt) - before)).isGreaterThan(Duration.ofSeconds(3));
    }

    /** The record names another process, and the client has heard from that one since this server started. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterASwitchToACopyThePauseCountsFromNow(boolean newClientComesFirst) {
        TestServer copy = start();
        try (RedisConsole console = RedisConsole.of(copy.port())) {
            console.assumeVersion(7); // older ones cannot change their port
            Await.until("it has run", () -> Long.parseLong(console.fact("server", "uptime_in_seconds")) >= 2);
        }
        StoreBackend store = storeWithSession("s", LEASE);
        ask("MIGRATE", "127.0.0.1", Integer.toString(copy.port()), "{locker}:server", "0", "5000", "COPY", "REPLACE");
        long lastHeard = store.read(NAME).now();
        server.kill();
        if (newClientComesFirst) {
            assertThat(pauseOf(store(copy.url()))).isPositive();
        }

        ReplicatedShard.ask(copy, "CONFIG", "SET", "port", Integer.toString(server.port()));

        assertThat(store.read(NAME).pausedUntil()).isGreaterThan(lastHeard + LEASE.toNanos() / 1_000);
    }

    @Test
    void releasedLocksThatASnapshotRevivesAreFreedDuringThePause() throws InterruptedException {
        Locker client = client(server.url());
        String[] names = IntStream.range(0, 600).mapToObj(row -> "rows/" + row).toArray(String[]::new);
        try (MultiHold _ = client.all(names).acquire(within(Await.SOON))) {
            ask("SAVE");
        }
        Await.letPass(Duration.ofMillis(2_500)); // the client forgets all but its last locks

        restart();

        StoreBackend store = store(server.url());
        Await.until("all are free", () -> store.names("rows/", "", 1).isEmpty());
        assertThat(pauseOf(store)).isPositive();
    }

    @Test
    void theScriptsRefuseANewGrantAndNothingElse() {
        StoreBackend store = storeWithSession("s", LEASE);
        promoteInPlace();
        String grant = "locker 1\nhold s/1 shared token=1024\nhold s/2 shared\n";

        assertThat(store.compareAndSet(new Swap(NAME, 0, grant, Taken.NOTHING, Set.of()))
                        .applied())
                .isFalse();
        assertThat(store.compareAndSet(new Swap(NAME, 0, grant, new Taken(List.of(), true), Set.of()))
                        .applied())
                .isFalse();
        LockRecord written = store.compareAndSet(
                        new Swap(NAME, 0, "locker 1\ndrawn 1\nwait s/1 exclusive 1\n", Taken.NOTHING, Set.of()))
                .record();

        assertThat(written.isPaused()).isTrue();
        // Only a request makes a client that knows no pauses grant this lock.
        assertThat(written.inbox()).hasSize(1);
    }

    @Test
    void holdsSurviveAndWaitersKeepTheirPlaces() throws Exception {
        Locker holder = client(server.url());
        Hold survivor = holder.lock(NAME.value()).tryAcquire().orElseThrow();
        List<Future<Hold>> waiters = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            if (i == 2) {
                promoteInPlace();
            }
            waiters.add(client(server.url()).lock(NAME.value()).acquireAsync().toCompletableFuture());
            Await.until(
                    "it waits",
                    () -> holder.lock(NAME.value()).inspect().waiters().size() == waiters.size());
        }
        assertThat(client(server.url()).lock(NAME.value()).tryAcquire()).isEmpty();

        assertThat(survivor.isValid()).isTrue();
        survivor.close();

        assertThat(holder.lock(NAME.value()).inspect().holders()).isEmpty();
        assertThat(holder.lock(NAME.value()).inspect().waiters()).hasSize(3);
        assertPaused(() -> holder.lock(NAME.value()).tryAcquire());
        letPauseEndIn(Duration.ofSeconds(1));
        for (Future<Hold> waiter : waiters) {
            Await.get(waiter).close();
        }
    }

    @Test
    void callsThatWaitOutThePauseOutlastTheirLimitButNotAHolder() throws Exception {
        Locker client = client(server.url());
        assertThat(client.lock("held").tryAcquire()).isPresent();
        promoteInPlace();
        assertPaused(() -> client.lock("free").tryAcquire());
        AcquireOptions scheduled = within(Duration.ZERO).waitOutPause(true);
        assertThat(client(server.url()).lock("held").tryAcquire(scheduled)).isEmpty();
        letPauseEndIn(Duration.ofSeconds(2));

        Future<Hold> limited = client.lock("limited").acquireAsync(scheduled.waitAtMost(Duration.ofMillis(50)));
        Future<MultiHold> several = client.all("a", "b", "c").acquireAsync(scheduled);

        assertThat(client.lock("free").tryAcquire(scheduled)).isPresent();
        assertThat(Await.get(limited).isValid()).isTrue();
        assertThat(Await.get(several).isValid()).isTrue();
    }

    @Test
    void closingTheClientEndsACallThatWaitsOutThePause() {
        Locker client = client(server.url());
        assertThat(client.lock("before").tryAcquire()).isPresent();
        promoteInPlace();
        Future<Hold> waiting =
                client.lock("free").acquireAsync(within(Duration.ZERO).waitOutPause(true));
        assertPaused(() -> client.lock("free").acquire(within(Duration.ofMillis(200))));

        client.close();

        Await.until("the call ends", waiting::isDone);
        assertThat(waiting.exceptionNow()).hasMessageContaining("closed");
    }

    @Test
    void aLeaseThatIsLeftOutDoesNotLengthenThePause() {
        Locker client = client(server.url());
        AcquireOptions day = AcquireOptions.defaults().lease(Duration.ofDays(1));
        assertThat(client.lock("derived").tryAcquire(day.leaseLengthensPause(false)))
                .isPresent();
        promoteInPlace();
        assertThat(pauseOf(store(server.url()))).isBetween(LEASE.dividedBy(2), LEASE);

        letPauseEndIn(Duration.ZERO);
        assertThat(client.lock("chosen").tryAcquire(day)).isPresent();
        promoteInPlace();
        assertThat(pauseOf(store(server.url()))).isGreaterThan(Duration.ofHours(12));
    }

    @Test
    void aHolderWhoseConnectionsStayLearnsOfItsLossWithAHeartbeat() {
        StoreBackend store = store(server.url());
        WakeRecorder woken = new WakeRecorder();
        store.sessions().open(new NewSession("s", LEASE, "test"), woken);
        promoteInPlace();

        assertThat(store.sessions().beat("s")).isTrue();

        assertThat(woken.gaps()).isPositive();
    }

    @Test
    void theParameterShortensThePauseOnlyForItsClient() {
        StoreBackend cautious = storeWithSession("s", LEASE);
        promoteInPlace();

        assertThat(client(server.url() + "?maxGrantPause=0").lock("eager").tryAcquire())
                .isPresent();
        assertThat(pauseOf(store(server.url() + "?maxGrantPause=2m")))
                .isBetween(Duration.ofSeconds(1), Duration.ofMinutes(2));
        assertThat(pauseOf(cautious)).isGreaterThan(LEASE.dividedBy(2));
    }

    @Test
    void theClientIdentifiesAServerWhoseScriptsMayNotCallInfo() throws IOException {
        StoreBackend store =
                store(closedLater(new NoInfoInScripts(server.port())).url());
        store.sessions().open(new NewSession("s", LEASE, "test"), new WakeRecorder());
        assertThat(pauseOf(store)).isZero();

        promoteInPlace();
        assertThat(store.sessions().beat("s")).isTrue();
        assertThat(pauseOf(store)).isGreaterThan(LEASE.dividedBy(2));

        restart();
        assertThat(pauseOf(store)).isGreaterThan(LEASE.dividedBy(2));
    }

    @Test
    void anUpgradeWaitsForThePause() throws InterruptedException {
        Hold hold = client(server.url()).lock(NAME.value()).update().acquire(within(Await.SOON));
        promoteInPlace();

        assertPaused(hold::tryUpgrade);
        letPauseEndIn(Duration.ofSeconds(1));

        assertThat(hold.upgrade(within(Await.SOON)).mode()).isEqualTo(LockMode.EXCLUSIVE);
    }

    @Test
    void anUpgradeThatTheServerHasForgottenIsLost() throws Exception {
        Hold hold = client(server.url()).lock(NAME.value()).update().acquire(within(Await.SOON));
        ask("SAVE");
        Hold upgraded = hold.tryUpgrade().orElseThrow();

        restart();

        assertThat(Await.get(upgraded.lost().toCompletableFuture()).reason()).isEqualTo(Loss.Reason.BROKEN);
    }

    @Test
    void aServerThatHidesItsIdentityNeverPausesAndTheDoctorSaysSo() {
        ask("ACL", "SETUSER", "default", "-info");
        String address = server.url() + "?allowEviction=true";
        Locker client = client(address);
        assertThat(client.lock("before").tryAcquire()).isPresent();

        promoteInPlace();

        assertThat(client.lock("after").tryAcquire()).isPresent();
        assertThat(Examination.of(new RedisBackendProvider(), address).results())
                .anyMatch(result -> result.detail().startsWith("Redis hides its identity"));
    }
}
