package io.locker.jdbc.product;

import static io.locker.jdbc.product.SqlServers.PATIENT;
import static io.locker.jdbc.product.SqlServers.connect;
import static io.locker.jdbc.product.SqlServers.findings;
import static io.locker.jdbc.product.SqlServers.request;
import static io.locker.jdbc.product.SqlServers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.jdbc.choice.OtherDriver;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The portable store has the safeguards and the checks of MySQL and MariaDB. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PortableMariaDbSafeguardsTest {
    @AutoClose
    private final TestServer server = TestServers.own(new MariaDbLaunchConfig("--innodb-flush-log-at-trx-commit=2"));

    private final String address = server.url() + "?store=portable";

    private StoreBackend open(OtherDriver.Filter proxy) {
        ConnectionOpener opener =
                deadline -> new ConnectionOpener.Opened(OtherDriver.filtered(connect(server), proxy), "");
        return SqlStoreProvider.of("jdbc")
                .openStore(new SqlTarget(opener, "locker", 1, request(address)), Policy.INSTALL);
    }

    @Test
    void theDoctorFindsCommitsThatAreNotSynced() {
        assertThat(findings(address)).contains("innodb_flush_log_at_trx_commit=2");
    }

    @Test
    void aGuardedTransactionThatStillWorksIsNoFinding() throws Exception {
        SqlServers.requireNoFindingDuring(server, address, "select connection_id()", "select sleep(600)");
    }

    @Test
    void theDoctorNamesATransactionThatKeepsARowOfTheGuard() throws Exception {
        run(server, "create table if not exists locker_guard (token bigint)");
        try (Connection hung = connect(server);
                Statement statement = hung.createStatement()) {
            hung.setAutoCommit(false);
            statement.execute("insert into locker_guard values (1)");
            ResultSet id = statement.executeQuery("select connection_id()");
            id.next();
            String session = "session=" + id.getString(1) + " ";

            Await.until("the finding", () -> findings(address).contains(session));
            hung.rollback();
            assertThat(findings(address)).doesNotContain(session);
        }
    }

    @Test
    void aReadOnlyServerAnswersNoRead() {
        try (StoreBackend store = open(sql -> sql)) {
            run(server, "set global read_only = on");

            assertThatThrownBy(() -> store.read(new LockName("absent")))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("A replica answered");
        } finally {
            run(server, "set global read_only = off");
        }
    }

    /** A table without rows stands for the replica, which gets each select that does not lock. */
    @Test
    void readsReachThePrimaryThroughAProxyThatSplitsThem() {
        try (Locker job = Locker.open(address, PATIENT);
                Hold first = job.lock("report").tryAcquire().orElseThrow()) {
            run(server, "create table replica like locker_item");
            OtherDriver.Filter splitter = sql -> sql.startsWith("select") && !sql.endsWith("for update")
                    ? sql.replace("from locker_item", "from replica").replace("@@global.read_only", "1")
                    : sql;

            try (Locker service = Locker.using(open(splitter), PATIENT)) {
                assertThat(service.lock("report").inspect().holders()).hasSize(1);
                assertThat(service.lock("report").tryAcquire()).isEmpty();
                first.release();
                service.lock("report").tryAcquire().orElseThrow().close();
            }
        }
    }

    @Test
    void aServerThatReportsGaleraIsRefused() {
        OtherDriver.Filter galera = sql ->
                sql.contains("'wsrep_on'") ? "select 'wsrep_on', 'ON' union select 'wsrep_provider', 'galera.so'" : sql;

        assertThatThrownBy(() -> open(galera).close()).hasMessageContaining("Galera");
    }
}
