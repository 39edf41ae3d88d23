package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.testsupport.Together;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three instances that create what a guard needs at the same moment. */
@Tag("ci")
final class FirstStartTest {
    private static final int ROUNDS = 5;
    private static final Offer OFFER = new Offer("orders", new FencingToken(5));

    private final List<Connection> instances = new ArrayList<>();
    private int tables;

    private void connect(DataSource source) throws SQLException {
        while (instances.size() < 3) {
            instances.add(source.getConnection());
        }
    }

    @AfterEach
    void disconnect() throws SQLException {
        for (Connection instance : instances) {
            instance.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQLITE", "H2", "POSTGRESQL", "MARIADB"})
    void eachInstanceFindsTheTables(TestDatabase kind) throws Exception {
        connect(kind.fresh());
        for (int isolation : kind.levels()) {
            for (int round = 0; round < ROUNDS; round++) {
                startTogether(isolation, true);
                startTogether(isolation, false);
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"HSQLDB", "DERBY", "MYSQL"})
    void eachInstanceFindsTheTablesOnOtherDatabases(TestDatabase kind) throws Exception {
        eachInstanceFindsTheTables(kind);
    }

    private void startTogether(int isolation, boolean autoCommit) throws Exception {
        JdbcGuard guard = new JdbcGuard("guard" + ++tables);
        String outcomes = "outcomes" + tables;
        for (Connection instance : instances) {
            instance.setTransactionIsolation(isolation);
            instance.setAutoCommit(autoCommit);
        }
        Together.run(instances, instance -> {
            new JdbcMergeGuard(guard, outcomes).createTables(instance);
            if (!autoCommit) {
                instance.commit();
            }
            instance.setAutoCommit(true);
            assertThat(new GuardTable(guard, Statements.of(instance)).seen(Dialect.FLOOR))
                    .hasValue(0);
            assertThat(new OutcomesTable(instance, outcomes).read("orders", Set.of("client")))
                    .hasSize(1);
        });
    }

    @Test
    void aLostRaceKeepsTheTransactionsEarlierWork() throws Exception {
        startInTransactions(TestDatabase.POSTGRESQL.fresh());
    }

    @Test
    void aSerializableTransactionMayBeOlderThanTheTable() throws SQLException {
        connect(TestDatabase.POSTGRESQL.fresh());
        for (Connection instance : instances) {
            instance.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            instance.setAutoCommit(false);
            execute(instance, "select 1");
        }

        for (Connection instance : instances) {
            new JdbcGuard().createTable(instance);
            instance.commit();
        }

        assertThat(new GuardTable(new JdbcGuard(), Statements.of(instances.get(0))).seen(Dialect.FLOOR))
                .hasValue(0);
    }

    @Test
    void instancesStartBehindDruidsFirewall() throws Exception {
        try (DruidDataSource pool = new DruidDataSource();
                Connection direct = TestDatabase.POSTGRESQL.fresh().getConnection()) {
            pool.setUrl(direct.getMetaData().getURL());
            pool.setUsername(direct.getMetaData().getUserName());
            pool.setFilters("wall");
            startInTransactions(pool);
            disconnect();
        }
    }

    private void startInTransactions(DataSource source) throws Exception {
        TestDatabase.execute(source, "create table starts (id int)");
        connect(source);

        Together.run(instances, instance -> {
            instance.setAutoCommit(false);
            execute(instance, "insert into starts values (1)");
            new JdbcGuard().createTable(instance);
            new JdbcGuard().check(instance, OFFER);
            instance.commit();
        });

        try (Statement statement = instances.get(0).createStatement()) {
            assertThat(statement.executeUpdate("delete from starts")).isEqualTo(3);
        }
    }

    @Test
    void eachInstanceInstallsTheTrigger() throws Exception {
        DataSource source = TestDatabase.POSTGRESQL.fresh();
        connect(source);
        for (int isolation : TestDatabase.POSTGRESQL.levels()) {
            String table = "orders" + isolation;
            TestDatabase.execute(
                    source,
                    "create table " + table + " (id int) partition by range (id)",
                    "create table " + table + "_all partition of " + table + " default");

            Together.run(instances, instance -> {
                instance.setTransactionIsolation(isolation);
                new JdbcGuard().createTable(instance);
                execute(instance, PostgresTrigger.script(table, "'orders'"));
            });

            for (String change : List.of("insert into " + table + " values (1)", "truncate " + table + "_all")) {
                assertThatThrownBy(() -> TestDatabase.execute(source, change))
                        .hasFieldOrPropertyWithValue("SQLState", PostgresTrigger.MISSING);
            }
        }
    }

    @Test
    void aTriggerDoesNotWaitForOneInAnotherSchema() throws Exception {
        connect(TestDatabase.POSTGRESQL.fresh());
        for (Connection instance : instances) {
            instance.setAutoCommit(false);
            String schema = "tenant" + ++tables;
            execute(instance, "set lock_timeout = '10s'; create schema " + schema + "; set search_path = " + schema);
            execute(instance, "create table orders (id int)");
            new JdbcGuard().createTable(instance);
            execute(instance, PostgresTrigger.script("orders", "'orders'"));
        }

        assertThatThrownBy(() -> execute(instances.get(2), "insert into orders values (1)"))
                .hasFieldOrPropertyWithValue("SQLState", PostgresTrigger.MISSING);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQLITE", "H2", "POSTGRESQL", "MARIADB"})
    void aTableThatRefusesTheFloorIsNotTakenForALostRace(TestDatabase kind) throws SQLException {
        DataSource source = kind.fresh();
        TestDatabase.execute(
                source, "create table locker_guard (resource varchar(9), token int check (token > 0), seen_at int)");

        try (Connection connection = source.getConnection()) {
            assertThatThrownBy(() -> new JdbcGuard().createTable(connection)).isInstanceOf(SQLException.class);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
