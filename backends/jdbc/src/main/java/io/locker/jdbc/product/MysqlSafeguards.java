package io.locker.jdbc.product;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Recognizes the servers of MySQL and MariaDB whose responses a client must not rely on. */
public final class MysqlSafeguards {
    /** A query for the variables that decide whether and how Locker can use a server. */
    public static final String VARIABLES = """
            show global variables where variable_name in ('read_only', 'innodb_read_only', 'max_allowed_packet',
              'wsrep_on', 'wsrep_provider', 'group_replication_group_name',
              'group_replication_single_primary_mode', 'server_uuid', 'rpl_semi_sync_master_enabled',
              'rpl_semi_sync_source_enabled', 'rpl_semi_sync_source_wait_no_replica',
              'rpl_semi_sync_master_wait_no_slave')""";

    /** A condition for whether the server is read-only, as a replica is. */
    public static final String READ_ONLY =
            "concat(@@global.read_only) not in ('0', 'OFF') or @@global.innodb_read_only";

    private MysqlSafeguards() {}

    /** Returns the reason to refuse a server that is one of several writers. */
    public static Optional<String> objectionToCluster(Map<String, String> variables) {
        if (isOn(variables, "wsrep_on") && isOn(variables, "wsrep_provider")) {
            return Optional.of(
                    "Locker does not support Galera clusters, because their nodes do not share row locks; use a server"
                            + " with a single primary, or another backend.");
        }
        if (isOn(variables, "group_replication_group_name")
                && !isOn(variables, "group_replication_single_primary_mode")) {
            return Optional.of(
                    "Locker does not support Group Replication with several primaries; use single-primary mode.");
        }
        return Optional.empty();
    }

    public static boolean isReadOnly(Map<String, String> variables) {
        return isOn(variables, "read_only") || isOn(variables, "innodb_read_only");
    }

    private static boolean isOn(Map<String, String> variables, String name) {
        return !Set.of("", "OFF", "none").contains(variables.getOrDefault(name, ""));
    }
}
