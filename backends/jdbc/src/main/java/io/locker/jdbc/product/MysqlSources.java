package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import java.util.List;
import java.util.Map;

/**
 * Checks whether a MySQL or MariaDB server replicates from another one. Clients recognize a replica only by
 * {@code read_only}, which is off by default.
 */
final class MysqlSources {
    private static final String FIX = "Name the primary in the address, and set read_only on its replicas. If this"
            + " server has been promoted, run STOP REPLICA and RESET REPLICA ALL.";

    private final ServerQueries queries;
    private final boolean isMariaDb;
    private final Checkup checkup;

    MysqlSources(ServerQueries queries, boolean isMariaDb, Checkup checkup) {
        this.queries = queries;
        this.isMariaDb = isMariaDb;
        this.checkup = checkup;
    }

    void examine() {
        String query = isMariaDb ? "show all slaves status" : "show replica status";
        try {
            examineChannels(queries.rows(query));
        } catch (NotPermittedException | BackendUnavailableException e) {
            if (!isMariaDb || !examineWithoutPrivilege()) {
                checkup.notChecked(
                        Check.REPLICATION,
                        "The server does not tell this user whether it is itself a replica. privilege=\""
                                + (isMariaDb ? "REPLICA MONITOR" : "REPLICATION CLIENT") + "\"");
            }
        }
    }

    /** A stopped channel counts too. The primary of a replication group has channels, but follows no source. */
    private void examineChannels(List<List<String>> channels) {
        int host = isMariaDb ? 3 : 1;
        List<String> sources = channels.stream()
                .filter(row -> row.stream().noneMatch(cell -> cell.startsWith("group_replication_")))
                .map(row -> row.get(host) + ":" + row.get(host + 2))
                .toList();
        if (!sources.isEmpty()) {
            checkup.reportReplica("sources=" + sources, FIX);
        }
    }

    /**
     * MariaDB shows every user whether a channel runs, and whether one has ever applied a transaction. Returns false if
     * only the latter is true, as it is both for a stopped replica and for a promoted one.
     */
    private boolean examineWithoutPrivilege() {
        try {
            Map<String, String> status = queries.variables("show global status like 'Slave%running'");
            String running = status.getOrDefault("Slaves_running", "0");
            if ("ON".equals(status.get("Slave_running")) || !running.equals("0")) {
                checkup.reportReplica("Slaves_running=" + running, FIX);
                return true;
            }
            return queries.column("select @@global.gtid_slave_pos").equals(List.of(""));
        } catch (NotPermittedException | BackendUnavailableException e) {
            return false;
        }
    }
}
