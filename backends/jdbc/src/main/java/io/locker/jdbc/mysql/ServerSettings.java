package io.locker.jdbc.mysql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The server variables that decide whether Locker can use a server. */
final class ServerSettings {
    static final MysqlStatement QUERY = MysqlStatement.of("""
            show global variables where variable_name in ('read_only', 'innodb_read_only', 'max_allowed_packet',
              'wsrep_on', 'wsrep_provider', 'group_replication_group_name',
              'group_replication_single_primary_mode')""");

    /** A character takes up to three bytes, and a driver may escape each. The rest is left for the statement. */
    private static final int PACKET_BYTES_PER_CHARACTER = 8;

    private final Map<String, String> variables = new HashMap<>();

    ServerSettings(List<Map.Entry<String, String>> rows) {
        rows.forEach(row -> variables.put(row.getKey(), row.getValue()));
    }

    static Map.Entry<String, String> read(ResultSet row) throws SQLException {
        return Map.entry(row.getString(1), Objects.requireNonNullElse(row.getString(2), ""));
    }

    /** Refuses a replica, and a cluster whose nodes do not share row locks. */
    void requireOnlyWriter() throws SQLException {
        if (isOn("wsrep_on") && isOn("wsrep_provider")) {
            throw new SQLException(
                    "Locker does not support Galera clusters, because their nodes do not share row locks; use a server"
                            + " with a single primary, or another backend.",
                    MysqlErrors.UNSUPPORTED);
        }
        if (isOn("group_replication_group_name") && !isOn("group_replication_single_primary_mode")) {
            throw new SQLException(
                    "Locker does not support Group Replication with several primaries; use single-primary mode.",
                    MysqlErrors.UNSUPPORTED);
        }
        if (isOn("read_only") || isOn("innodb_read_only")) {
            throw new SQLException("The server is read-only.", "HY000", MysqlErrors.READ_ONLY);
        }
    }

    int maxDocument() {
        return (int)
                (Long.parseLong(variables.getOrDefault("max_allowed_packet", "4194304")) / PACKET_BYTES_PER_CHARACTER);
    }

    private boolean isOn(String variable) {
        return !Set.of("", "OFF", "none").contains(variables.getOrDefault(variable, ""));
    }
}
