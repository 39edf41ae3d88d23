package io.locker.jdbc.portable;

import static io.locker.jdbc.portable.TestDatabase.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.internal.setup.NotSetUp;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.Capability;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What opening and examining a {@code jdbc:} address does and refuses. */
final class JdbcAddressTest {
    private static final JdbcBackendProvider PROVIDER = new JdbcBackendProvider();
    private static final LockerOptions PATIENT = LockerOptions.defaults().withRequestTimeout(Await.SOON);

    private static long takeOnce(Locker locker) {
        try (Hold hold = locker.lock("job").tryAcquire().orElseThrow()) {
            return hold.token().value();
        }
    }

    private static long takeOnce(String address) {
        try (Locker locker = Locker.open(address, PATIENT)) {
            return takeOnce(locker);
        }
    }

    @Test
    void aMissingDriverIsNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Locker.open("jdbc:sqlserver://127.0.0.1:1;password=QQ"))
                .withMessageContainingAll("No JDBC driver", "dependency=com.microsoft.sqlserver:mssql-jdbc")
                .withMessageNotContaining("QQ");
    }

    @ParameterizedTest
    @CsvSource({
        "?locker.prefx=a, nearest=locker.prefix",
        "?locker.prefix=a-b, prefix=a-b",
        "?locker.connections=0, connections=0",
        "?locker.connections=x, locker.connections=x",
        ";AUTO_SERVER=TRUE, repeat a write"
    })
    void aWrongParameterIsRefused(String parameter, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Locker.open(TestDatabase.newH2Url() + parameter))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:a;PASSWORD=qq;zz", "jdbc:h2:mem:a;PASSWORD=qq;zz=1", "jdbc:h2:a;PASSWORD=qq"})
    void aDriversComplaintAboutItsUrlShowsNoPassword(String url) {
        StringWriter trace = new StringWriter();
        Throwable refusal = catchThrowable(() -> Locker.open(url, PATIENT));
        refusal.printStackTrace(new PrintWriter(trace));

        assertThat(refusal)
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
        assertThat(trace.toString()).doesNotContainIgnoringCase("qq").doesNotContainIgnoringCase("zz");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bad URL jdbc:oracle:thin:me/qq@db", "Bad property Password=qq", "Bad URL jdbc:x://a?t=qq"})
    void aDataSourcesErrorShowsNoPassword(String message) {
        assertThat(new SqlErrors("a DataSource", "").notConnected(new SQLException("No.", new SQLException(message))))
                .hasMessageContaining("Bad")
                .hasMessageNotContaining("qq")
                .cause()
                .hasNoCause()
                .hasMessageNotContaining("qq");
    }

    @ParameterizedTest
    @CsvSource({
        "app:user=a;locker.prefix=b, app:user=a;",
        "app:user=a;?locker.prefix=b, app:user=a;",
        "app:user=a;, app:user=a;",
        "app?locker.prefix=b, app"
    })
    void db2GetsASemicolonAfterItsLastProperty(String given, String expected) throws SQLException {
        String server = "jdbc:db2://127.0.0.1:1/";
        Driver driver = new org.h2.Driver() {
            @Override
            public boolean acceptsURL(String url) {
                return url.startsWith(server);
            }

            @Override
            public @Nullable Connection connect(String url, Properties login) throws SQLException {
                if (acceptsURL(url)) {
                    throw new SQLException(url);
                }
                return null;
            }
        };
        DriverManager.registerDriver(driver);
        try {
            JdbcAddress address = new JdbcAddress(request(server + given), true);

            assertThatThrownBy(() -> address.open(System.nanoTime())).hasMessage(server + expected);
        } finally {
            DriverManager.deregisterDriver(driver);
        }
    }

    @Test
    void aDatabaseThatEachConnectionHasToItselfIsRefused() {
        assertThatThrownBy(() -> Locker.open("jdbc:h2:mem:", PATIENT)).hasMessageContaining("a database of its own");
    }

    @Test
    void aDatabaseInMemorySurvivesASuspension() {
        String url = TestDatabase.newH2Url();
        try (Locker locker = Locker.open(url, PATIENT)) {
            long first = takeOnce(locker);
            Await.until("the client is suspended", locker::suspend);
            Await.letPass(Duration.ofMillis(200)); // Connections close in the background.

            assertThat(takeOnce(locker)).isGreaterThan(first);
            assertThat(locker.capabilities().has(Capability.DURABLE)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:%s/db", "jdbc:hsqldb:file:%s/db", "jdbc:derby:%s/db;create=true"})
    void inspectingCreatesNoDatabase(String form, @TempDir Path folder) {
        String address = form.replace("%s", folder.toString());
        TestDatabase.at(address).dataSource(); // Directs Derby's log away from the working directory.

        assertThatThrownBy(() -> PROVIDER.openExisting(request(address))).matches(NotSetUp::caused);
        assertThat(Examination.of(PROVIDER, address).isSetUp()).isFalse();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void inspectingCreatesNoTable() {
        try (TestDatabase database = TestDatabase.h2()) {
            database.run("create table other (id int)");
            assertThatThrownBy(() -> PROVIDER.openExisting(request(database.address())))
                    .matches(NotSetUp::caused);
            assertThat(Examination.of(PROVIDER, database.address()).isSetUp()).isFalse();

            database.run(database.options().script("h2"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingSchemaIsAPermanentFailure(boolean h2) {
        try (TestDatabase database = h2 ? TestDatabase.h2() : TestDatabase.hsqldb()) {
            String address = new TestDatabase(database.url(), "nope.shop").address();

            assertThatThrownBy(() -> takeOnce(address))
                    .hasMessageContainingAll("The schema does not exist", "NOPE")
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            e -> assertThat(e.mayPass()).isFalse());
            assertThatThrownBy(() -> PROVIDER.openExisting(request(address))).matches(NotSetUp::caused);

            database.run("create schema nope");
            assertThat(takeOnce(address)).isPositive();
        }
    }

    @Test
    @Tag("ci")
    void derbyCreatesAMissingSchema() {
        TestDatabase database = TestDatabase.derby();

        assertThat(takeOnce(new TestDatabase(database.url(), database.prefix() + ".shop").address()))
                .isPositive();
    }

    @Test
    void aUserWithFewRightsUsesAnAdministratorsTable() {
        try (TestDatabase database = TestDatabase.h2()) {
            database.run("create user app password 'secret'");
            String address = database.address().replace(";DB_CLOSE_DELAY=-1", "") + "&locker.user=app";
            assertThatThrownBy(() -> Locker.open(address, PATIENT, () -> "secret"))
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageContaining("sql=create table " + database.prefix());

            database.run(database.options().script("h2"));
            assertThatThrownBy(() -> Locker.open(address, PATIENT, () -> "secret"))
                    .isInstanceOf(NotPermittedException.class);

            database.run("grant select, insert, update, delete on " + database.prefix() + "_item to app");
            try (Locker locker = Locker.open(address, PATIENT, () -> "secret")) {
                assertThat(takeOnce(locker)).isPositive();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "varbinary(821), varchar(821), not binary",
        "varbinary(821), varbinary(255), too short",
        "primary key, '', condition"
    })
    void aWronglyCreatedTableIsRefused(String right, String wrong, String message) {
        try (TestDatabase database = TestDatabase.h2()) {
            database.run(database.options().script("h2").replace(right, wrong));

            assertThatThrownBy(() -> takeOnce(database.address()))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining(message);
        }
    }

    @Test
    void doctorWarnsThatAnInMemoryDatabaseIsLocalToOneProcess() {
        try (TestDatabase database = TestDatabase.h2()) {
            takeOnce(database.address());
            Examination examination = Examination.of(PROVIDER, database.address());

            assertThat(examination.findings())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("LINEARIZABLE", "no other process"),
                            second -> assertThat(second).contains("DURABLE", "in memory"));
            assertThat(examination.checks(Status.SOUND))
                    .contains(Check.RIGHTS, Check.CAPACITY, Check.CLOCK, Check.EXCLUSION);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:%s/db, true, false",
        "jdbc:h2:%s/db;WRITE_DELAY=0, false, false",
        "jdbc:hsqldb:file:%s/db;shutdown=true;hsqldb.lock_file=false, true, false",
        "jdbc:hsqldb:file:%s/db;shutdown=true;hsqldb.lock_file=false;hsqldb.write_delay=false, false, true"
    })
    void commitsThatACrashCanUndoAreReportedAndNotCalledDurable(
            String form, boolean delayed, boolean durable, @TempDir Path folder) throws SQLException {
        String url = form.replace("%s", folder.toString());
        // The last connection closes the database, which must happen before the folder is deleted.
        try (var keeper = TestDatabase.at(url).dataSource().getConnection()) {
            try (Locker locker = Locker.open(url, PATIENT)) {
                assertThat(locker.capabilities().has(Capability.DURABLE)).isEqualTo(durable);
            }
            assertThat(Examination.of(PROVIDER, url).findings())
                    .anyMatch(finding -> finding.contains("embedded"))
                    .filteredOn(finding -> finding.startsWith("DURABILITY"))
                    .hasSize(durable ? 0 : 1)
                    .allMatch(finding -> finding.contains(delayed ? "TOKENS_INCREASE" : "when it is killed"));
            keeper.createStatement().execute("shutdown");
        }
    }
}
