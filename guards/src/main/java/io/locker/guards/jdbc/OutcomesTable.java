package io.locker.guards.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The table of applied operations, within the transaction of one connection. The caller has already passed the guard
 * for the resource, so no other transaction accesses its rows until this one ends.
 *
 * <p>On PostgreSQL, a read still locks its rows, because Pgpool-II can be set to send a plain read to a standby even
 * after a write. Elsewhere, a proxy must keep a transaction on one server.
 */
final class OutcomesTable {
    private static final int CLIENTS = 100;

    private final Connection connection;
    private final Dialect dialect;
    private final String table;

    OutcomesTable(Connection connection, String table) throws SQLException {
        this.connection = connection;
        this.table = table;
        dialect = Dialect.of(connection);
    }

    /** Reads what is remembered of some clients. */
    Map<String, AppliedOperations> read(String resource, Set<String> clients) throws SQLException {
        Map<String, AppliedOperations> found = new TreeMap<>();
        List<String> all = new ArrayList<>(clients);
        for (int from = 0; from < all.size(); from += CLIENTS) {
            read(resource, all.subList(from, Math.min(all.size(), from + CLIENTS)), found);
        }
        clients.forEach(client -> found.computeIfAbsent(client, absent -> new AppliedOperations()));
        return found;
    }

    private void read(String resource, List<String> clients, Map<String, AppliedOperations> found) throws SQLException {
        String marks = String.join(", ", Collections.nCopies(clients.size(), "?"));
        String sql = "select client, answered, outcomes from $t where resource = ? and client in (" + marks + ")"
                + dialect.onlyAtPrimary();
        try (PreparedStatement query = connection.prepareStatement(dialect.fill(sql, table))) {
            dialect.bind(query, 1, resource);
            for (int i = 0; i < clients.size(); i++) {
                dialect.bind(query, i + 2, clients.get(i));
            }
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    found.put(
                            rows.getString(1),
                            new AppliedOperations(rows.getLong(2), Objects.requireNonNullElse(rows.getString(3), "")));
                }
            }
        }
    }

    /** Writes the state of clients. A new client also removes the rows of inactive ones. */
    void write(String resource, Map<String, AppliedOperations> applied, long forgetAfterSeconds) throws SQLException {
        write(
                "update $t set answered = ?, outcomes = ?, seen_at = $s where resource = ? and client = ?",
                resource,
                applied,
                false);
        write(
                "insert into $t (answered, outcomes, seen_at, resource, client) values (?, ?, $s, ?, ?)",
                resource,
                applied,
                true);
        if (applied.values().stream().anyMatch(AppliedOperations::isNew)) {
            forget(" and resource = ?", forgetAfterSeconds, resource);
        }
    }

    private void write(String sql, String resource, Map<String, AppliedOperations> applied, boolean isNew)
            throws SQLException {
        if (applied.values().stream().noneMatch(one -> one.isNew() == isNew)) {
            return;
        }
        try (PreparedStatement change = connection.prepareStatement(dialect.fill(sql, table))) {
            for (Map.Entry<String, AppliedOperations> one : applied.entrySet()) {
                if (one.getValue().isNew() == isNew) {
                    change.setLong(1, one.getValue().leastOpen());
                    dialect.bind(change, 2, one.getValue().text());
                    dialect.bind(change, 3, resource);
                    dialect.bind(change, 4, one.getKey());
                    change.addBatch();
                }
            }
            change.executeBatch();
        }
    }

    /** Removes the rows of inactive clients, and returns their number. */
    int forget(String more, long seconds, String... parameters) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement(dialect.fill("delete from $t where seen_at <= $s - ?" + more, table))) {
            delete.setLong(1, seconds);
            for (int i = 0; i < parameters.length; i++) {
                dialect.bind(delete, i + 2, parameters[i]);
            }
            return delete.executeUpdate();
        }
    }
}
