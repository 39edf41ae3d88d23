package io.locker.jdbc.mysql;

import io.locker.jdbc.product.MysqlSafeguards;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The server variables that decide whether Locker can use a server.
 *
 * <p>Galera is refused. Its nodes do not share row locks, and serve stale reads by default.
 */
final class ServerSettings {
    static final MysqlStatement QUERY = MysqlStatement.of(MysqlSafeguards.VARIABLES);

    /** A character takes up to three bytes, and a driver may escape each. The rest is left for the statement. */
    private static final int PACKET_BYTES_PER_CHARACTER = 8;

    private final Map<String, String> variables = new HashMap<>();

    ServerSettings(List<Map.Entry<String, String>> rows) {
        rows.forEach(row -> variables.put(row.getKey(), row.getValue()));
    }

    static Map.Entry<String, String> read(ResultSet row) throws SQLException {
        return Map.entry(row.getString(1), Objects.requireNonNullElse(row.getString(2), ""));
    }

    /** Returns the names of the variables that this server has. */
    Set<String> names() {
        return Set.copyOf(variables.keySet());
    }

    /** Refuses a replica, and a cluster whose nodes do not share row locks. */
    void requireOnlyWriter() throws SQLException {
        Optional<String> objection = MysqlSafeguards.objectionToCluster(variables);
        if (objection.isPresent()) {
            throw new SQLException(objection.get(), MysqlErrors.UNSUPPORTED);
        }
        if (MysqlSafeguards.isReadOnly(variables)) {
            throw new SQLException("The server is read-only.", "HY000", MysqlErrors.READ_ONLY);
        }
    }

    int maxDocument() {
        return (int)
                (Long.parseLong(variables.getOrDefault("max_allowed_packet", "4194304")) / PACKET_BYTES_PER_CHARACTER);
    }
}
