package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The checks of {@code locker doctor} that concern a MySQL or MariaDB server, whichever kind of store it has. */
public final class MysqlServerChecks {
    private static final String VARIABLES = """
            show global variables where variable_name in ('version', 'innodb_flush_log_at_trx_commit', 'log_bin',
              'sync_binlog', 'binlog_format', 'group_replication_group_name', 'group_replication_consistency',
              'innodb_doublewrite', 'rpl_semi_sync_master_enabled', 'rpl_semi_sync_master_wait_point',
              'rpl_semi_sync_source_enabled', 'rpl_semi_sync_source_wait_point')""";

    private static final String MEMBERS =
            "select member_id, member_state from performance_schema.replication_group_members";

    private static final String GROUP_LEASE =
            " An election after a crash can take over 20 s, so give holds a lease of 60 s.";

    private final ServerQueries queries;
    private final String consequence;
    private final Checkup checkup;
    private final Map<String, String> variables;

    /**
     * Reads the server's variables.
     *
     * @param consequence what follows from a lost grant in this store, with a space before it
     */
    public MysqlServerChecks(ServerQueries queries, String consequence, Checkup checkup) {
        this.queries = queries;
        this.consequence = consequence;
        this.checkup = checkup;
        variables = queries.variables(VARIABLES);
    }

    public boolean isMariaDb() {
        return variable("version").contains("MariaDB");
    }

    /**
     * Runs the checks.
     *
     * @param prefix the prefix of the store's tables, optionally after a database and a dot
     * @param needsRowFormat whether the store sets READ COMMITTED, whose writes cannot be logged as statements
     */
    public void examine(String prefix, boolean needsRowFormat) {
        checkup.leaveOpen(Question.SPACE, "The server does not report its free disk space.");
        examineDurability();
        new MysqlSources(queries, isMariaDb(), checkup).examine();
        if (!checkup.isReplica()) {
            examineReplication(needsRowFormat);
        }
        examineNeighbours(prefix);
        new GuardedTransactions(queries, checkup).examineMysql();
        new MysqlLimits(queries, checkup).examine();
    }

    /** The server does not know how it is backed up, so a shared database is not a finding. */
    private void examineNeighbours(String prefix) {
        int dot = prefix.indexOf('.');
        String others = "select 1 from information_schema.tables where table_schema = "
                + (dot < 0 ? "database()" : "'" + prefix.substring(0, dot) + "'") + " and table_name not like '"
                + prefix.substring(dot + 1) + "_%' limit 1";
        if (!queries.rows(others).isEmpty()) {
            checkup.notChecked(
                    Check.CAPACITY,
                    "Locker shares this database with other tables, and a dump that locks them for longer than a lease"
                            + " ends every hold; run mysqldump with --single-transaction, or give Locker a database of"
                            + " its own.");
        }
    }

    private void examineDurability() {
        String flush = variable("innodb_flush_log_at_trx_commit");
        String sync = hasBinaryLog() ? variable("sync_binlog") : "1";
        String fields = " innodb_flush_log_at_trx_commit=" + flush + (hasBinaryLog() ? " sync_binlog=" + sync : "");
        if (flush.isEmpty() || sync.isEmpty()) {
            checkup.notChecked(Check.DURABILITY, "The server does not report whether it syncs commits to disk.");
        } else if (List.of("1", "3").contains(flush) && sync.equals("1")) {
            checkup.sound(Check.DURABILITY, "The server is set to sync each commit before it responds." + fields);
            checkup.notExamined(Question.RESTART, "The disk and the configuration files were not examined.");
            if (List.of("OFF", "DETECT_ONLY").contains(variable("innodb_doublewrite"))) {
                checkup.notChecked(
                        Check.DURABILITY,
                        "The tables survive a power failure only if the storage writes each page atomically."
                                + " innodb_doublewrite=" + variable("innodb_doublewrite"));
            }
        } else {
            checkup.finding(
                    Check.DURABILITY,
                    "The server responds before a grant is on disk, so a power failure can undo the grant." + fields,
                    Guarantee.DURABLE,
                    "Set innodb_flush_log_at_trx_commit=1, and sync_binlog=1 if there is a binary log.");
        }
    }

    private void examineReplication(boolean needsRowFormat) {
        if (variable("log_bin").equals("OFF")) {
            checkup.sound(Check.REPLICATION, "The server has no binary log that a replica could read. log_bin=OFF");
        } else if (needsRowFormat && variable("binlog_format").equals("STATEMENT")) {
            checkup.finding(
                    Check.REPLICATION,
                    "The server cannot log Locker's writes as statements. binlog_format=STATEMENT",
                    Guarantee.PROGRESS,
                    "Set binlog_format=ROW.");
        } else if (isInGroup() && variable("group_replication_consistency").equals("EVENTUAL")) {
            checkup.finding(
                    Check.REPLICATION,
                    "A new primary serves requests before it has applied all grants."
                            + " group_replication_consistency=EVENTUAL",
                    Guarantee.LINEARIZABLE,
                    "Set group_replication_consistency=BEFORE_ON_PRIMARY_FAILOVER.");
        } else {
            examineReplicas(isMariaDb() ? "show slave hosts" : "show replicas");
        }
    }

    private void examineReplicas(String listReplicas) {
        Map<String, String> members = members();
        long replicas;
        try {
            // A member is listed as a replica only while it joins, and for a while afterwards.
            replicas = queries.rows(listReplicas).stream()
                    .filter(row -> members == null || !members.containsKey(row.getLast()))
                    .count();
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "The server does not list its replicas for this user." + (isInGroup() ? GROUP_LEASE : "")
                            + waitPointAdvice() + " query=" + listReplicas);
            return;
        }
        if (replicas == 0 && members == null) {
            checkup.notChecked(Check.REPLICATION, "The server does not list its group for this user." + GROUP_LEASE);
        } else if (replicas == 0 && members != null && isInGroup()) {
            examineGroup(members.values());
        } else if (replicas == 0) {
            checkup.sound(Check.REPLICATION, "The server lists no connected replica.");
        } else {
            checkup.finding(
                    Check.REPLICATION,
                    "A replica can miss a grant, so a failover can undo it." + consequence + " replicas=" + replicas,
                    Guarantee.LINEARIZABLE,
                    "Protect the resource with a guard. Semi-synchronous replication helps only until it times out."
                            + waitPointAdvice());
        }
    }

    /** Returns null if the user may not read the members of the group. */
    private @Nullable Map<String, String> members() {
        try {
            return isInGroup() ? queries.variables(MEMBERS) : Map.of();
        } catch (NotPermittedException | BackendUnavailableException e) {
            return null;
        }
    }

    private void examineGroup(Collection<String> states) {
        long online = states.stream().filter("ONLINE"::equals).count();
        if (online == 0) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "The server is writable outside its replication group; if the group has a primary, set"
                            + " super_read_only on this server, also in its configuration file.");
        } else {
            checkup.sound(
                    Check.REPLICATION,
                    "The server is the primary of a replication group." + GROUP_LEASE + " members=" + states.size()
                            + " online=" + online);
        }
    }

    private boolean isInGroup() {
        return !variable("group_replication_group_name").isEmpty();
    }

    private String waitPointAdvice() {
        String side = variable("rpl_semi_sync_source_enabled").isEmpty() ? "master" : "source";
        return variable("rpl_semi_sync_" + side + "_enabled").equals("ON")
                        && variable("rpl_semi_sync_" + side + "_wait_point").equals("AFTER_COMMIT")
                ? " Set rpl_semi_sync_" + side + "_wait_point=AFTER_SYNC, or waiters see grants that no replica has."
                : "";
    }

    private boolean hasBinaryLog() {
        return variable("log_bin").equals("ON");
    }

    public String variable(String name) {
        return variables.getOrDefault(name, "");
    }
}
