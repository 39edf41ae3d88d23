package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore of a real dump pauses after each statement, and clients write the keys that the dump contains. */
@Tag("ci")
final class MariaDbRestoreTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final LockName NAME = new LockName("a");

    private final TestServer server = TestServers.shared(new MariaDbLaunchConfig());
    private final MysqlTestSchema schema = MysqlTestSchema.empty(server);

    @TempDir
    Path folder;

    private static void write(StoreBackend store) {
        store.compareAndSet(new Swap(NAME, 0, "held", Taken.NOTHING, Set.of()));
        store.post(NAME, List.of("claim"), Set.of("waiter"));
    }

    private static void writeIfPossible(StoreBackend store) {
        try {
            write(store);
        } catch (BackendUnavailableException e) {
            assertThat(e.mayPass()).as(e::toString).isTrue();
        }
    }

    private List<String> dumpWithRowsInEachTable(String option) throws IOException {
        schema.installScript(LONG);
        schema.run("insert into locker_session values ('waiter', 1, 1 << 62, '')");
        try (StoreBackend store = schema.open()) {
            write(store);
        }
        Path file = folder.resolve("dump.sql");
        TestProcess.command(
                        Programs.need("mariadb", "mariadb-dump").toString(),
                        "--no-defaults",
                        "--host=127.0.0.1",
                        "--port=" + URI.create(server.url()).getPort(),
                        "--user=root",
                        "--skip-comments",
                        "--skip-disable-keys",
                        "--result-file=" + file,
                        option,
                        schema.database())
                .run()
                .requireSuccess();
        // Routines end with two semicolons, and the lines of their bodies are indented.
        return Stream.of(Files.readString(file)
                        .replaceAll("(?m)^(DELIMITER|/\\*M!999999).*\\n", "")
                        .split(";+\\n+(?=[A-Z/])", 0))
                .filter(sql -> !sql.isBlank())
                .toList();
    }

    private void restore(List<String> dump, Runnable afterEachStatement) throws SQLException {
        boolean locked = false;
        try (Connection connection = schema.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : dump) {
                statement.execute(sql);
                locked = sql.startsWith("LOCK") || (locked && !sql.startsWith("UNLOCK"));
                if (!locked && !sql.strip().startsWith("/*!4010")) {
                    afterEachStatement.run();
                }
            }
        }
    }

    /** Each client opened before the restore and writes once, so none has seen a table missing. */
    @Test
    void runningClientsWriteNoKeyThatTheRestoreWillInsert() throws IOException, SQLException {
        List<String> dump = dumpWithRowsInEachTable("--skip-routines");

        restore(dump, () -> {
            try (Connection connection = schema.connect();
                    Statement statement = connection.createStatement()) {
                statement.execute("call locker_swap('a', 0, 'held', '', 0, false, '', 20)");
                statement.execute("call locker_post('a', '', 'waiter,', 20)");
            } catch (SQLException e) {
                assertThat(e.getErrorCode()).as(e::toString).isEqualTo(1146);
            }
        });

        assertThat(schema.rows()).containsExactly("lock a", "inbox a", "session waiter");
        assertThat(takeOnce(schema.address())).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--skip-routines", "--routines"})
    void newClientsInstallNothingThatTheRestoreWillCreate(String option) throws IOException, SQLException {
        restore(dumpWithRowsInEachTable(option), this::openAndWrite);

        assertThat(takeOnce(schema.address())).isPositive();
    }

    @Test
    void aSlowRestoreCreatesTheOptionalProceduresItself() {
        takeOnce(schema.address());
        schema.run("drop procedure locker_swap_uncontended", "do sleep(2)");

        openAndWrite();

        assertThat(schema.run("select routine_name from information_schema.routines where routine_schema = database()"))
                .contains("locker_swap")
                .doesNotContain("locker_swap_uncontended");
    }

    @Test
    void newClientsLeaveARestoreIntoAnEmptyDatabaseAlone() throws IOException, SQLException {
        List<String> dump = dumpWithRowsInEachTable("--skip-routines");
        schema.run("drop database " + schema.database(), "create database " + schema.database());

        // Before Locker's first table, the database looks like any other that Locker has not used.
        restore(dump, () -> {
            if (!schema.run("show tables").isEmpty()) {
                openAndWrite();
            }
        });

        assertThat(takeOnce(schema.address())).isPositive();
    }

    @Test
    void aFirstSessionLeavesTheServersRecordToTheRestore() {
        takeOnce(schema.address());
        // A table's age has whole seconds.
        schema.run("do sleep(1.1)", "rename table locker_inbox to dumped", "create table locker_inbox like dumped");

        try (StoreBackend store = schema.openWithQuietPeriod(LONG)) {
            store.sessions().open(new NewSession("first", LONG, "holder"), new WakeRecorder());
        }

        schema.run("insert into locker_inbox select * from dumped", "drop table dumped");
        assertThat(takeOnce(schema.address())).isPositive();
    }

    private void openAndWrite() {
        try (StoreBackend store = schema.openWithQuietPeriod(LONG)) {
            writeIfPossible(store);
        }
    }

    @Test
    void aClientThatOpenedDuringARestoreWorksAfterIt() {
        takeOnce(schema.address());
        schema.run("rename table locker_lock to restored");
        try (StoreBackend store = schema.open()) {
            schema.run("rename table restored to locker_lock");

            Await.until("a write succeeds", () -> catchThrowable(() -> write(store)) == null);
        }
    }

    @Test
    void aNewClientInstallsATableThatHasLongBeenMissing() {
        takeOnce(schema.address());
        schema.run("drop table locker_lock");

        schema.openWithQuietPeriod(Duration.ZERO).close();

        assertThat(takeOnce(schema.address())).isPositive();
    }
}
