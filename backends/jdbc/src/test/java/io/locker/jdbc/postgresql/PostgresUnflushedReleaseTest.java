package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Releases that do not wait for the disk, and what happens when a crash undoes one. */
@Tag("ci")
final class PostgresUnflushedReleaseTest {
    private static final Duration LONG = Duration.ofMinutes(30);
    private static final LockName NAME = new LockName("unflushed/42");

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();
    private final StoreBackend store = testSchema.open();
    private final Locker locker = Locker.using(store, LockerOptions.defaults().withLease(LONG));
    private final DistributedLock lock = locker.lock(NAME.value());

    @AfterEach
    void close() {
        locker.close();
        testSchema.close();
    }

    private boolean beat() {
        return store.sessions()
                .beat(testSchema
                        .queryColumn("select id from SCHEMA.locker_session")
                        .get(0));
    }

    /** Puts the tables into the state that a crash leaves if it loses the last commit. */
    private void releaseAndUndo() throws InterruptedException {
        Hold hold = lock.acquire();
        testSchema.run("create table SCHEMA.disk as select * from SCHEMA.locker_lock");
        hold.release();
        testSchema.run("insert into SCHEMA.locker_lock select * from SCHEMA.disk");
    }

    private void beatUntilFree() {
        Await.until("the claim is gone", () -> beat() && store.read(NAME).isEmpty());
    }

    @Test
    void everyGrantWaitsForTheDiskAndAnUncontendedReleaseDoesNot() throws Exception {
        testSchema.noteCommits();

        lock.acquire().release();
        lock.acquire().release();

        assertThat(testSchema.notedCommits()).containsExactly("INSERT on", "DELETE off", "INSERT on", "DELETE off");
    }

    /** A session remembers 2,000 releases, and its lease is too long for a regular heartbeat. */
    @Test
    void noReleaseWaitsForTheDiskHoweverManyNamesAreUsed() throws Exception {
        lock.acquire().release();
        testSchema.noteCommits();

        for (int group = 0; group < 5; group++) {
            releaseUntilChecked("group-" + group);
        }

        assertThat(testSchema.notedCommits())
                .filteredOn(commit -> commit.startsWith("DELETE"))
                .hasSize(5 * PostgresSessionStore.RELEASES_PER_EARLY_HEARTBEAT)
                .containsOnly("DELETE off");
    }

    @Test
    void anEarlyHeartbeatFindsAReleaseThatWasUndone() throws Exception {
        releaseAndUndo();

        releaseUntilChecked("other");

        Await.until("the claim is gone", () -> store.read(NAME).isEmpty());
    }

    /** Releases as many new names as cause an early heartbeat, and waits until that has renewed the session. */
    private void releaseUntilChecked(String prefix) throws InterruptedException {
        String expiry = "select expires_at from SCHEMA.locker_session";
        List<String> before = testSchema.queryColumn(expiry);
        for (int i = 0; i < PostgresSessionStore.RELEASES_PER_EARLY_HEARTBEAT; i++) {
            locker.lock(prefix + "/" + i).acquire().release();
        }
        Await.until(
                "the session is renewed", () -> !testSchema.queryColumn(expiry).equals(before));
    }

    @Test
    void aHeartbeatRemovesAClaimWhoseReleaseWasUndone() throws Exception {
        releaseAndUndo();

        beatUntilFree();
    }

    @Test
    void anUndoneReleaseDoesNotBlockItsOwnClient() throws Exception {
        releaseAndUndo();

        lock.tryAcquire().orElseThrow().release();
    }

    @Test
    void aLockedTableStopsNoHeartbeatAndTheReleaseIsCheckedLater() throws Exception {
        releaseAndUndo();
        try (Connection connection = testSchema.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("lock table " + testSchema.schema() + ".locker_lock");

            assertThat(beat()).isTrue();
        }
        beatUntilFree();
    }

    @Test
    @Tag("slow")
    void aClaimRevivedByACrashIsRemovedAndTokensRise() throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            PostgresTestSchema own = PostgresTestSchema.on(server);
            StoreBackend deaf = PostgresTestSchema.open(own.address("listen=false"), LONG);
            try (Locker first = Locker.using(deaf, LockerOptions.defaults().withLease(LONG))) {
                String walWriter = own.queryColumn("select pid from pg_stat_activity where backend_type = 'walwriter'")
                        .get(0);
                Hold hold = first.lock(NAME.value()).acquire();
                String session =
                        own.queryColumn("select id from SCHEMA.locker_session").get(0);
                Signals.send("STOP", Long.parseLong(walWriter));
                hold.release();
                server.kill();
                server.restart();
                assertThat(own.rows()).contains("lock " + NAME.value());

                Await.until(
                        "the claim is gone",
                        () -> deaf.sessions().beat(session) && deaf.read(NAME).isEmpty());
                try (Locker second = Locker.open(own.address());
                        Hold next = second.lock(NAME.value()).acquire()) {
                    assertThat(next.token().value()).isGreaterThan(hold.token().value());
                }
            }
        }
    }
}
