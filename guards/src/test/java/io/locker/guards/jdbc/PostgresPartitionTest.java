package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The trigger on a table that has partitions, which somebody may change and truncate by themselves. */
@Tag("ci")
class PostgresPartitionTest {
    private static final FencingToken FIVE = new FencingToken(5);
    private static final FencingToken SIX = new FencingToken(6);
    private static final String SCRIPT = PostgresTrigger.script("orders", "'orders/' || r.id");

    private final String app = "app" + System.nanoTime();
    private final String owner = "owner" + System.nanoTime();
    private DataSource connections;

    @BeforeEach
    void make() throws SQLException {
        connections = TestDatabase.POSTGRESQL.fresh();
        try (Connection connection = connections.getConnection()) {
            new JdbcGuard().createTable(connection);
        }
        TestDatabase.execute(
                connections,
                "create table orders (id int primary key, state text not null) partition by range (id)",
                "create table orders_0 partition of orders for values from (0) to (10)",
                "create table orders_1 partition of orders for values from (10) to (30) partition by range (id)",
                "create table orders_1_0 partition of orders_1 for values from (10) to (20)",
                "create table other (id int)",
                "insert into orders values (1, 'new'), (11, 'new')",
                "create role " + app,
                "create role " + owner);
    }

    @AfterEach
    void removeTheRoles() throws SQLException {
        TestDatabase.execute(connections, "drop owned by " + app + ", " + owner, "drop role " + app + ", " + owner);
    }

    private void as(String role, String... statements) throws SQLException {
        try (Connection connection = connections.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("set role " + role);
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private void assertRefused(String state, FencingToken token, String sql) throws SQLException {
        int before = rows();
        TestDatabase.execute(connections, "grant all on all tables in schema public to " + app);
        try (Connection connection = connections.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("set role " + app);
            PostgresTrigger.show(connection, token);
            assertThatThrownBy(() -> statement.execute(sql))
                    .as(sql)
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
            connection.rollback();
        }
        assertThat(rows()).isEqualTo(before);
    }

    private int rows() throws SQLException {
        try (Connection connection = connections.getConnection();
                PreparedStatement query = connection.prepareStatement("select count(*) from orders");
                ResultSet row = query.executeQuery()) {
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void truncatingAPartitionIsRefusedEvenWithAToken() throws SQLException {
        TestDatabase.execute(connections, SCRIPT, SCRIPT);

        for (String table : new String[] {"orders", "orders_0", "orders_1", "orders_1_0"}) {
            assertRefused(PostgresTrigger.MISSING, SIX, "truncate " + table);
        }
        as(app, "truncate other");
    }

    @Test
    void aRowOfAPartitionIsGuardedLikeAllOthers() throws SQLException {
        TestDatabase.execute(connections, SCRIPT);
        try (Connection connection = connections.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            PostgresTrigger.show(connection, SIX);
            statement.execute("update orders set state = 'six'");
            connection.commit();
        }

        assertRefused(PostgresTrigger.STALE, FIVE, "update orders_1_0 set state = 'late'");
        assertRefused(PostgresTrigger.STALE, FIVE, "delete from orders_0");
    }

    @Test
    void aPartitionThatComesLaterIsNotTruncatedEither() throws SQLException {
        TestDatabase.execute(
                connections,
                SCRIPT,
                "create table orders_1_1 partition of orders_1 for values from (20) to (30)",
                "create table orders_2 (id int primary key, state text not null)",
                "insert into orders_2 values (31, 'new')",
                "alter table orders attach partition orders_2 for values from (30) to (40)");

        assertRefused(PostgresTrigger.MISSING, SIX, "truncate orders_1_1");
        assertRefused(PostgresTrigger.MISSING, SIX, "truncate orders_2");
        // Whoever makes tables of his own is not bothered, nor is anybody once the guarded one is gone.
        TestDatabase.execute(connections, "grant create on schema public to " + app);
        as(app, "create table mine (id int) partition by range (id)", "create temp table passing (id int)");
        TestDatabase.execute(connections, "drop table orders", "create table orders_3 (id int)");
        TestDatabase.execute(connections, "create table orders (id int primary key, state text)", "truncate orders_3");
    }

    @Test
    void withoutASuperuserANewPartitionNeedsTheScriptAgain() throws SQLException {
        TestDatabase.execute(
                connections,
                "grant create on schema public to " + owner,
                "alter table locker_guard owner to " + owner,
                "alter table orders owner to " + owner,
                "alter table orders_0 owner to " + owner,
                "alter table orders_1 owner to " + owner,
                "alter table orders_1_0 owner to " + owner);
        as(owner, SCRIPT, "create table orders_2 partition of orders for values from (30) to (40)", SCRIPT);

        assertRefused(PostgresTrigger.MISSING, SIX, "truncate orders_0");
        assertRefused(PostgresTrigger.MISSING, SIX, "truncate orders_2");
    }

    @Test
    void aDetachedPartitionIsNoLongerGuarded() throws SQLException {
        TestDatabase.execute(connections, SCRIPT, "alter table orders detach partition orders_0");

        TestDatabase.execute(connections, "truncate orders_0", "insert into orders_0 values (2, 'new')");
    }
}
