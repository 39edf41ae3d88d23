package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.ConnectionSource.BorrowedConnection;
import io.locker.jdbc.connection.DataSourceConnections;
import io.locker.jdbc.connection.Dialect;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks in the pool of Quarkus, which ties each connection to the transaction of the thread that touches it. */
@Tag("ci")
final class JtaDataSourceTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.EVENTUALLY);

    private final String schema = "jta_" + UUID.randomUUID().toString().substring(0, 8);

    @SuppressWarnings("NullAway.Init") // each test opens its own
    private AgroalDataSource pool;

    private void openPostgresPool() throws SQLException {
        String url = TestServers.shared(PostgresLaunchConfig.PLAIN).url();
        openPool("jdbc:" + url.replace("postgres@", ""));
    }

    private void openPool(String url) throws SQLException {
        pool = Narayana.pool(url);
    }

    @AfterEach
    void closePool() throws Exception {
        if (Narayana.MANAGER.getTransaction() != null) {
            Narayana.MANAGER.rollback();
        }
        if (pool != null) {
            try (AgroalDataSource closing = pool;
                    Connection connection = closing.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("drop schema if exists " + schema + " cascade");
                statement.execute("drop table if exists " + schema + "_item");
            }
        }
    }

    private Locker open() {
        return Locker.using(
                PostgresOptions.defaults().withSchema(schema).open(pool, PATIENT.requestTimeout()), PATIENT);
    }

    private String query(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getString(1) : "";
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLockOutlivesTheRollbackOfTheCallersTransaction(boolean opensInside) throws Exception {
        openPostgresPool();
        Locker before = opensInside ? null : open();
        Narayana.MANAGER.begin();
        String transaction = query("select txid_current()");
        try (Locker locker = before == null ? open() : before;
                Hold hold = locker.lock("order").acquire()) {
            assertThat(query("select txid_current()")).isEqualTo(transaction);

            Narayana.MANAGER.rollback();

            assertThat(locker.lock("order").inspect().holders())
                    .singleElement()
                    .matches(holder -> holder.token().equals(hold.token()));
        }
    }

    @Test
    void theConfiguredClientOpensAndClosesInsideATransaction() throws Exception {
        openPostgresPool();
        Map<String, String> properties =
                Map.of("locker.use", "data-source", "locker.namespace", schema, "locker.request-timeout", "1m");
        LockerFactory factory =
                new LockerFactory(new Settings(name -> Optional.ofNullable(properties.get(name))), name -> pool);
        Narayana.MANAGER.begin();

        factory.open().lock("order").acquire().close();
        factory.opened().orElseThrow().close();

        Await.until("no connection is enlisted", () -> pool.getMetrics().activeCount() == 0);
        Narayana.MANAGER.commit();
        assertThat(query("select to_regnamespace('" + schema + "')")).isEqualTo(schema);
    }

    @Test
    void aClientUsesThePortableStoreThatAnotherHasCreated() throws Exception {
        openPostgresPool();
        for (String selection : List.of(" store=portable", "")) {
            Settings settings =
                    LockerFactoryTest.settings("use=data-source request-timeout=1m namespace=" + schema + selection);
            try (Locker locker = new LockerFactory(settings, name -> pool).open()) {
                locker.lock("order").acquire().close();
            }
        }

        assertThat(query("select nspname from pg_namespace where nspname = '" + schema + "'"))
                .isEmpty();
    }

    @Test
    void anyOtherDatabaseWorksInsideATransaction() throws Exception {
        openPool("jdbc:h2:mem:" + schema);
        LockerFactory factory = new LockerFactory(
                LockerFactoryTest.settings("use=data-source request-timeout=1m lease=5m"), name -> pool);
        Narayana.MANAGER.begin();

        try (Locker locker = factory.open();
                Hold hold = locker.lock("order").acquire()) {
            Narayana.MANAGER.rollback();

            assertThat(locker.lock("order").inspect().holders())
                    .singleElement()
                    .matches(holder -> holder.token().equals(hold.token()));
        }
    }

    /** Agroal's own {@code abort} neither closes the connection nor returns it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAbandonedConnectionIsNeitherLeakedNorReused(boolean closedByDriver) throws Exception {
        openPostgresPool();
        Dialect unmarked = (Dialect) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Dialect.class},
                (proxy, method, args) ->
                        method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, args) : Dialect.UNMARKED);
        ConnectionSource source = new DataSourceConnections(pool, unmarked, Await.EVENTUALLY);
        BorrowedConnection loan = source.openToKeep(System.nanoTime() + Await.EVENTUALLY.toNanos());
        Connection physical = loan.connection().unwrap(Connection.class);
        if (closedByDriver) {
            physical.close();
        }

        loan.end(false);

        assertThat(physical.isClosed()).isTrue();
        Await.until("the pool has room again", () -> pool.getMetrics().activeCount() == 0);
        assertThat(query("select 1")).isEqualTo("1");
    }
}
