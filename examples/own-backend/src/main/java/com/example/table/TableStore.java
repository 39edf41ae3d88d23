package com.example.table;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.*;
import java.sql.*;
import java.time.*;
import java.util.*;
import org.h2.jdbcx.JdbcConnectionPool;

record TableStore(JdbcConnectionPool pool, ServerClock serverClock) implements VersionedStore {
    static TableStore at(String location, TimeSource time) {
        // The network timeout frees a thread that waits on a dead connection.
        JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:" + location + ";NETWORK_TIMEOUT=10000", "", "");
        pool.setMaxConnections(Integer.MAX_VALUE); // Locker limits the calls in progress.
        return new TableStore(pool, new ServerClock(time, Duration.ofMillis(20)));
    }

    // region own-store
    @Override
    public Optional<Item> get(String key, Duration timeout) {
        return run("select * from items where id = ?", key).stream().findAny();
    }

    @Override
    public Optional<String> put(Put put, Duration timeout) {
        String next = UUID.randomUUID().toString();
        String old = put.expectedVersion();
        String update = "update items set content = ?, version = ? where id = ? and version = ?";
        List<Item> written = old == null
                ? run(rows("final", "insert into items values (?, ?, ?)"), put.key(), put.value(), next)
                : run(rows("final", update), put.value(), next, put.key(), old);
        return written.stream().map(Item::version).findAny();
    }

    @Override
    public boolean delete(String key, String version, Duration timeout) {
        String delete = rows("old", "delete from items where id = ? and version = ?");
        return !run(delete, key, version).isEmpty();
    }

    @Override
    public List<Item> list(String prefix, String after, int limit, Duration timeout) {
        String select = "select * from items where id like ? and id > ? order by id limit " + limit;
        return run(select, prefix + "%", after);
    }
    // endregion

    @Override
    public int maxValueBytes() {
        return 250_000;
    }

    @Override
    public Optional<ServerClock> clock() {
        return Optional.of(serverClock);
    }

    @Override
    public void readClock(Duration timeout) {
        long sentAt = serverClock.nanos();
        String select = "select 'now', floor(extract(epoch from current_timestamp) * 1000), ''";
        long millis = Long.parseLong(run(select).getFirst().value());
        serverClock.observe(Instant.ofEpochMilli(millis), sentAt);
    }

    @Override
    public void close() {
        pool.dispose();
    }

    /** Turns a write into a query for the rows that it changes. */
    private static String rows(String which, String write) {
        return "select * from " + which + " table (" + write + ")";
    }

    private List<Item> run(String sql, String... arguments) {
        List<Item> items = new ArrayList<>();
        try (Connection connection = pool.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < arguments.length; i++) {
                statement.setString(i + 1, arguments[i]);
            }
            for (ResultSet row = statement.executeQuery(); row.next(); ) {
                items.add(new Item(row.getString(1), row.getString(2), row.getString(3)));
            }
            return items;
        } catch (SQLIntegrityConstraintViolationException keyExists) {
            return List.of();
        } catch (SQLException e) {
            throw sql.contains(" table (")
                    ? new OutcomeUnknownException("The database did not confirm a write.", e)
                    : new BackendUnavailableException("The database did not respond.", e);
        }
    }
}
