package io.locker.jdbc.product;

import static io.locker.jdbc.product.SqlServers.connect;
import static io.locker.jdbc.product.SqlServers.findings;
import static io.locker.jdbc.product.SqlServers.provider;
import static io.locker.jdbc.product.SqlServers.request;
import static io.locker.jdbc.product.SqlServers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The portable store has the safeguards and the checks of PostgreSQL. */
@Tag("ci")
final class PortablePostgresSafeguardsTest {
    private static final LockName NAME = new LockName("report");
    private static final String PORTABLE = "?store=portable";

    @AutoClose
    private final TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN.with(
            "synchronous_commit=off", "client_min_messages=error", "wal_level=logical"));

    private final String address = primary.url() + PORTABLE;

    private StoreBackend open() {
        return (StoreBackend) provider(address).open(request(address));
    }

    private static SwapResult swap(StoreBackend store, long expected, String document) {
        return store.compareAndSet(new Swap(NAME, expected, document, Swap.Taken.NOTHING, Set.of()));
    }

    @Test
    void aGrantSurvivesACrashDespiteAsynchronousCommits() {
        try (StoreBackend store = open()) {
            run(primary, "checkpoint");
            // Only this process would write an asynchronous commit to the log.
            String walWriter = run(primary, "select pid from pg_stat_activity where backend_type = 'walwriter'");
            assertThat(TestProcess.command("kill", "-STOP", walWriter).run().exitCode())
                    .isZero();
            swap(store, 0, "held");
            primary.kill();
        }
        primary.restart();

        try (StoreBackend store = open()) {
            assertThat(store.read(NAME).document()).isEqualTo("held");
        }
    }

    @Test
    void aGuardedTransactionThatStillWorksIsNoFinding() throws Exception {
        SqlServers.requireNoFindingDuring(primary, address, "select pg_backend_pid()", "select pg_sleep(600)");
    }

    @Test
    void theDoctorNamesATransactionThatKeepsARowOfTheGuard() throws Exception {
        run(primary, "create table if not exists locker_guard (token bigint)");
        try (Connection hung = connect(primary);
                Statement statement = hung.createStatement()) {
            hung.setAutoCommit(false);
            statement.execute("insert into locker_guard values (1)");
            ResultSet id = statement.executeQuery("select pg_backend_pid()");
            id.next();
            String session = "session=" + id.getString(1) + " ";

            Await.until("the finding", () -> findings(address).contains(session));
            hung.rollback();
            assertThat(findings(address)).doesNotContain(session);
        }
    }

    @Test
    void theDoctorFindsWhatEndangersGrants() {
        open().close();
        assertThat(findings(address)).contains("fsync=off").doesNotContain("unlogged");

        run(primary, "alter table locker_item set unlogged");

        assertThat(findings(address)).contains("unlogged=[locker_item]");
    }

    @Test
    void aStandbyAnswersNoRead() {
        open().close();
        try (TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
            String stale = standby.url() + PORTABLE;

            assertThatThrownBy(
                            () -> provider(stale).openExisting(request(stale)).close())
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("A replica answered");
            assertThat(findings(stale)).contains("is a standby");
        }
    }

    @Test
    void noClientReliesOnAWriteThatTheSynchronousStandbyLacks() {
        try (StoreBackend store = open();
                StoreBackend other = open();
                TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
            run(primary, "alter system set synchronous_standby_names = '*'");
            run(primary, "select pg_reload_conf()");
            Await.until(
                    "the standby is synchronous",
                    () -> run(primary, "select sync_state from pg_stat_replication")
                            .equals("sync"));
            run(primary, "checkpoint"); // The checkpointer publishes the setting.
            run(primary, "select pg_create_logical_replication_slot('reader', 'test_decoding')");
            long revision = swap(store, 0, "held").record().revision();
            standby.freeze();
            assertThat(store.read(NAME).document()).isEqualTo("held");

            assertThatThrownBy(() -> cancelWaitsOf(() -> swap(store, revision, "next")))
                    .hasCauseInstanceOf(OutcomeUnknownException.class);
            assertThatThrownBy(() -> cancelWaitsOf(() -> other.read(NAME)))
                    .hasCauseInstanceOf(BackendUnavailableException.class);

            standby.thaw();
            assertThat(other.read(NAME).document()).isEqualTo("next");

            // Users filter these messages by the prefix that the manual and the doctor name.
            assertThat(run(
                            primary,
                            "select string_agg(distinct data, ';')"
                                    + " from pg_logical_slot_peek_changes('reader', null, null)"
                                    + " where data like 'message:%'"))
                    .isEqualTo("message: transactional: 1 prefix: locker, sz: 0 content:");
            assertThat(Examination.of(provider(address), address).results())
                    .anyMatch(result -> result.detail().endsWith("message.prefix.exclude.list=locker. slots=[reader]"));
        }
    }

    private void cancelWaitsOf(Runnable call) {
        CompletableFuture<Void> result = CompletableFuture.runAsync(call, work -> new Thread(work).start());
        Await.until("the call ends", () -> {
            run(primary, "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'");
            return result.isDone();
        });
        result.join();
    }
}
