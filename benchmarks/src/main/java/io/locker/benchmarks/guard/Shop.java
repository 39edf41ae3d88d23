package io.locker.benchmarks.guard;

import io.locker.Locker;
import io.locker.api.MultiHold;
import io.locker.guards.jdbc.JdbcGuard;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;

/** Places orders on one connection to PostgreSQL. An order reads the stock of its items, and writes it back lower. */
final class Shop {
    private static final JdbcGuard GUARD = new JdbcGuard();
    private static final String READ = "select stock from item where id = any (?) order by id";
    private static final String WRITE =
            "update item i set stock = n.stock from unnest(?, ?) n (id, stock) where i.id = n.id";

    /** How an order keeps others from its items. */
    enum Way {
        ROW_LOCKS("`SELECT FOR UPDATE`"),
        GUARDED("`locker.all` with a guard"),
        UNGUARDED("`locker.all` without a guard");

        final String label;

        Way(String label) {
            this.label = label;
        }
    }

    private final Locker locker;
    private final Connection connection;

    Shop(Locker locker, Connection connection) throws SQLException {
        this.locker = locker;
        this.connection = connection;
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            // Otherwise the planner would read the whole table for a large order, which slows every way alike.
            statement.execute("set enable_seqscan = off");
        }
        connection.commit();
    }

    static void create(Connection connection, int items) throws SQLException {
        GUARD.createTable(connection);
        try (Statement statement = connection.createStatement()) {
            statement.execute("create table item (id int primary key, stock bigint not null) with (fillfactor = 50)");
            statement.execute("insert into item select n, 0 from generate_series(0, " + (items - 1) + ") n");
            statement.execute("analyze item");
        }
    }

    /** Returns how many items have been sold, unless an update was lost. */
    static long sold(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet sum = statement.executeQuery("select -sum(stock) from item")) {
            sum.next();
            return sum.getLong(1);
        }
    }

    /** Orders one of each item. The ids must be sorted. */
    void order(Way way, int[] ids) throws SQLException, InterruptedException {
        if (way == Way.ROW_LOCKS) {
            take(ids, READ + " for update");
            return;
        }
        String[] names = Arrays.stream(ids).mapToObj(id -> "item/" + id).toArray(String[]::new);
        try (MultiHold holds = locker.all(names).acquire()) {
            if (way == Way.GUARDED) {
                GUARD.check(connection, holds);
            }
            take(ids, READ);
        }
    }

    private void take(int[] ids, String query) throws SQLException {
        long[] left = new long[ids.length];
        try (PreparedStatement read = connection.prepareStatement(query)) {
            read.setObject(1, ids);
            try (ResultSet rows = read.executeQuery()) {
                for (int at = 0; rows.next(); at++) {
                    left[at] = rows.getLong(1) - 1;
                }
            }
        }
        try (PreparedStatement write = connection.prepareStatement(WRITE)) {
            write.setObject(1, ids);
            write.setObject(2, left);
            write.executeUpdate();
        }
        connection.commit();
    }
}
