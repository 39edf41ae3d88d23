package io.locker.jdbc.postgresql;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.jdbc.failover.FailoverPauseContract;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pause of grants on PostgreSQL. */
@Tag("ci")
final class PostgresGrantPauseTest extends FailoverPauseContract {
    private final TestServer primary = closedLater(TestServers.own(PostgresLaunchConfig.PLAIN));
    private final TestServer standby = closedLater(TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary)));
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
    private final PostgresTestSchema copy = PostgresTestSchema.at(standby.url());

    @Override
    protected void start(boolean synchronous) {
        testSchema.run("create user app; grant create on database postgres to app");
        if (synchronous) {
            testSchema.run("alter system set synchronous_standby_names = '*'");
            testSchema.run("select pg_reload_conf()");
            Await.until(
                    "the standby confirms",
                    () -> testSchema
                            .queryColumn("select sync_state from pg_stat_replication")
                            .contains("sync"));
        }
    }

    @Override
    protected String address() {
        return "postgresql://app@127.0.0.1:" + primary.port() + ",127.0.0.1:" + standby.port() + "/postgres?schema="
                + testSchema.schema();
    }

    @Override
    protected void restartPrimary() {
        primary.kill();
        primary.restart();
    }

    @Override
    protected void cutOffStandby() {
        String position = testSchema
                .queryColumn("select pg_current_wal_flush_lsn()::text")
                .getFirst();
        Await.until(
                Await.EVENTUALLY,
                "the standby has caught up",
                () -> copy.queryColumn("select (pg_last_wal_replay_lsn() >= '" + position + "')::text")
                        .equals(List.of("true")));
        standby.kill();
    }

    @Override
    protected void failOver() {
        primary.kill();
        standby.restart();
        copy.run("select pg_promote()");
    }

    /** The standby's record still says that commits wait for it. */
    @Test
    void aRunningClientKnowsThatCommitsNoLongerWaited() {
        start(true);
        Locker running = client(address());
        assertThat(running.lock("held").tryAcquire()).isPresent();
        cutOffStandby();
        testSchema.run("alter system reset synchronous_standby_names");
        testSchema.run("select pg_reload_conf()");
        Await.until(
                "commits no longer wait",
                () -> testSchema.queryColumn("show synchronous_standby_names").equals(List.of("")));
        assertThat(running.lock("forgotten").tryAcquire()).isPresent();

        failOver();

        assertPausedOnTheNewServer(running);
    }

    @Test
    void aPoolerCausesNoPauseAndHidesNoFailover() throws Exception {
        TestServer pooler = closedLater(TestServers.own(new PgBouncerLaunchConfig(primary.port(), 3, "transaction")));
        String address = pooler.url() + "?listen=false&schema=" + testSchema.schema();
        Locker running = client(address);
        assertThat(running.lock("first").tryAcquire()).isPresent();
        testSchema.run("select pg_terminate_backend(pid, 60000) from pg_stat_activity"
                + " where backend_type = 'client backend' and pid <> pg_backend_pid()");
        assertThat(running.lock("moved").acquire(within(Await.SOON)).isValid()).isTrue();
        assertThat(client(address).lock("new").tryAcquire()).isPresent();
        cutOffStandby();
        assertThat(running.lock("forgotten").tryAcquire()).isPresent();

        failOver();
        Path settings = pooler.directory().resolve("pgbouncer.ini");
        Files.writeString(
                settings, Files.readString(settings).replace(" port=" + primary.port(), " port=" + standby.port()));
        Signals.send("HUP", pooler.pids().getFirst());

        assertPausedOnTheNewServer(running);
    }

    /** Behind a pooler, a client's connections outlive the server. The epoch of another system stands for that. */
    @Test
    void aClientWhoseConnectionsStayNoticesTheChange() {
        Locker client = client(testSchema.address());
        Hold kept = client.lock("kept").tryAcquire().orElseThrow();
        StoreBackend holder = closedLater(testSchema.open());
        WakeRecorder woken = new WakeRecorder();
        holder.sessions().open(new NewSession("s", Duration.ofDays(1), "test"), woken);
        int gaps = woken.gaps();
        testSchema.run("update SCHEMA.locker_epoch set base = base + 1, system = system + 1");

        assertPaused(() -> client.lock("new").tryAcquire());
        assertThat(holder.sessions().beat("s")).isTrue();

        Await.until("the holder reads its locks again", () -> woken.gaps() > gaps);
        assertThat(holder.read(new LockName("any")).isPaused()).isTrue();
        assertThat(kept.isValid()).isTrue();
    }
}
