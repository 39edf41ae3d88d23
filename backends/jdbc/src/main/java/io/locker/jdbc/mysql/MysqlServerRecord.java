package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.failover.Server;
import io.locker.jdbc.failover.ServerRecordStore;
import io.locker.jdbc.product.MysqlSafeguards;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a server by {@code server_id}, and by {@code server_uuid} where it has one. The record is the inbox's row
 * with an empty name, so an installation needs nothing new.
 *
 * <p>Commits count as waiting in Group Replication, and in semi-synchronous replication that hides a commit until a
 * replica has it, and waits for at least an hour. After a shorter timeout, the server would go on alone during the very
 * lag that loses commits, and the replica would never receive a record of that.
 */
final class MysqlServerRecord implements ServerRecordStore {
    private static final String GROUP = "group_replication_group_name";
    private static final String IS_ON = "concat(@@global.%s) in ('1', 'ON')";

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;

    /** The server's variables when the client opened. They save the first reading a request. */
    private final AtomicReference<@Nullable Set<String>> firstVariables;

    MysqlServerRecord(MysqlRequestSender sender, MysqlSchema schema, ServerSettings settings) {
        firstVariables = new AtomicReference<>(settings.names());
        this.sender = sender;
        this.schema = schema;
    }

    /** Returns whether a server outside a group confirms a commit only when a replica has it. */
    static boolean waitsForReplica(MysqlRequestSender sender) {
        MysqlStatement query = MysqlStatement.of("select " + describeServer(variablesOf(sender)));
        return sender.ask(Purpose.REQUEST, query, row -> MysqlStatement.text(row, 1))
                .getFirst()
                .endsWith(" group: 1");
    }

    private static Set<String> variablesOf(MysqlRequestSender sender) {
        return Set.copyOf(sender.ask(Purpose.REQUEST, ServerSettings.QUERY, row -> row.getString(1)));
    }

    /** Returns an expression for the three words of a {@link Server}. It cannot name a variable that is missing. */
    private static String describeServer(Set<String> present) {
        String group = present.contains(GROUP) ? "coalesce(@@global." + GROUP + ", '')" : "''";
        List<String> waits = new ArrayList<>(List.of("length(" + group + ") > 0"));
        for (String prefix : List.of("rpl_semi_sync_master_", "rpl_semi_sync_source_")) {
            String waitsAlone = prefix + (prefix.contains("master") ? "wait_no_slave" : "wait_no_replica");
            if (present.containsAll(List.of(prefix + "enabled", waitsAlone))) {
                waits.add(IS_ON.formatted(prefix + "enabled") + " and " + IS_ON.formatted(waitsAlone) + " and @@global."
                        + prefix + "wait_point = 'AFTER_SYNC' and @@global." + prefix + "timeout >= 3600000");
            }
        }
        return "cast(concat(@@global.server_id" + (present.contains("server_uuid") ? ", '/', @@global.server_uuid" : "")
                + ", ' group:', " + group + ", ' ', if(" + String.join(" or ", waits) + ", 1, 0)) as binary)";
    }

    /** The row lock on nothing sends the query to the primary if a proxy splits reads from writes. */
    @Override
    public Reading read() {
        Set<String> known = firstVariables.getAndSet(null);
        String server = describeServer(known == null ? variablesOf(sender) : known);
        MysqlStatement query = MysqlStatement.of(
                "select " + server + ", (select request from " + schema.name("inbox") + " where name = '' and id = 0),"
                        + " (select max(time_to_live) from " + schema.name("session") + " where holder not like ?), "
                        + MysqlSchema.NOW + " for update",
                "%" + SHORT_PAUSE);
        return schema.repairing(() -> sender.ask(Purpose.REQUEST, query, row -> reading(server, row)))
                .getFirst();
    }

    /** On a server that has become read-only, the condition holds, so that the procedure reports that. */
    private static Reading reading(String server, ResultSet row) throws SQLException {
        String description = MysqlStatement.text(row, 1);
        if (!description.matches("[\\w/-]+ group:[\\w-]* [01]")) {
            throw new SQLException(
                    "The server does not tell its identity. found=" + description, MysqlErrors.UNSUPPORTED);
        }
        String[] words = description.split(" ", -1);
        return new Reading(
                new Server(words[0], words[1], words[2].equals("1")),
                server + " = '" + description + "' or " + MysqlSafeguards.READ_ONLY,
                MysqlStatement.text(row, 2),
                row.getLong(3),
                row.getLong(4));
    }

    /** An administrator can write despite read_only, so the statement checks that itself. */
    @Override
    public void replace(Reading reading, String record) {
        if (reading.stored().isEmpty() && schema.isInboxBeingRestored()) {
            throw new BackendUnavailableException(
                    "A restore has not yet loaded one of Locker's tables; try again. table=" + schema.name("inbox"),
                    null);
        }
        MysqlStatement write = MysqlStatement.of(
                "insert into " + schema.name("inbox") + " (name, id, request) select '', 0, ? from dual where ("
                        + reading.isSame() + ") and not (" + MysqlSafeguards.READ_ONLY
                        + ") on duplicate key update request = if(request = ?, ?, request)",
                record,
                reading.stored(),
                record);
        schema.repairing(() -> sender.ask(Purpose.REQUEST, write, row -> true));
    }

    /** The successor of a server may lack one of its plugins. */
    @Override
    public boolean isUnmetCondition(LockException failure) {
        int code = MysqlErrors.code(failure);
        return code == MysqlErrors.OUT_OF_RANGE || code == MysqlErrors.UNKNOWN_VARIABLE;
    }
}
