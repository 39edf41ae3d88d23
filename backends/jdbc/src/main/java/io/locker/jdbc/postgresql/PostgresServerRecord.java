package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.failover.Server;
import io.locker.jdbc.failover.ServerRecordStore;
import io.locker.jdbc.product.PostgresSafeguards;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Identifies a server by its system and its timeline, as the epoch's row has them. On a server that hides its timeline,
 * they never change.
 *
 * <p>The record is the inbox's row with an empty name. A new table or column would need new privileges, and would stop
 * a logical subscriber that lacks it.
 */
final class PostgresServerRecord implements ServerRecordStore {
    private static final String DIVISION_BY_ZERO = "22012";
    private static final String WAITS = "(current_setting('synchronous_standby_names') <> '')";

    /** Has no row if this very statement renews the epoch, because its snapshot is older. */
    private static final String READ = """
            select e.system, e.timeline, e.base + e.timeline, @waits@,
              coalesce((select request from @schema@.locker_inbox where name = '' and id = 0), ''),
              (select (extract(epoch from max(time_to_live)) * 1000000)::bigint from @schema@.locker_session
                where holder not like ?),
              @schema@.locker_micros(clock_timestamp())
            from @schema@.locker_epoch e
            where e.base + e.timeline = (select @schema@.locker_present_epoch())""".replace("@waits@", WAITS);

    private static final String REPLACE = """
            insert into @schema@.locker_inbox as i (name, id, request)
              select '', 0, ? where @schema@.locker_begin(?)::text = '' and @same@
            on conflict (name, id) do update set request = excluded.request where i.request = ?
            returning
            """ + PostgresSafeguards.REPLICATED;

    private final PostgresRequestSender calls;
    private final String schema;
    private final PostgresRecovery recovery;

    PostgresServerRecord(PostgresRequestSender calls, String schema, PostgresRecovery recovery) {
        this.calls = calls;
        this.schema = schema;
        this.recovery = recovery;
    }

    /** Returns a statement that fails unless the condition holds. Its last parameter must be an integer argument. */
    static String requiring(Optional<String> condition, String statement) {
        if (condition.isEmpty()) {
            return statement;
        }
        int end = statement.lastIndexOf('?') + 1;
        return statement.substring(0, end) + " / (" + condition.get() + ")::integer" + statement.substring(end);
    }

    @Override
    public Reading read() {
        String query = PostgresSchema.in(schema, READ);
        for (int attempt = 0; attempt < 2; attempt++) {
            List<Reading> rows = recovery.withSchema(() -> calls.ask(
                    Purpose.REQUEST,
                    (sql, lockTimeoutMillis) -> sql.readCommitted().all(this::reading, query, "%" + SHORT_PAUSE)));
            if (!rows.isEmpty()) {
                return rows.getFirst();
            }
        }
        throw new BackendUnavailableException("Locker's epoch is missing or keeps changing. schema=" + schema, null);
    }

    private Reading reading(ResultSet row) throws SQLException {
        String system = Long.toString(row.getLong(1));
        boolean waits = row.getBoolean(4);
        String isSame = PostgresSchema.quoted(schema) + ".locker_present_epoch() = " + row.getInt(3) + " and " + WAITS
                + " = " + waits;
        return new Reading(
                new Server(system + "/" + row.getInt(2), system, waits),
                isSame,
                row.getString(5),
                row.getLong(6),
                row.getLong(7));
    }

    @Override
    public void replace(Reading reading, String record) {
        String statement = PostgresSchema.in(schema, REPLACE).replace("@same@", reading.isSame());
        recovery.withSchema(() -> calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) ->
                        sql.all(row -> true, statement, record, lockTimeoutMillis, reading.stored())));
    }

    @Override
    public boolean isUnmetCondition(LockException failure) {
        return failure.getCause() instanceof SQLException cause && DIVISION_BY_ZERO.equals(cause.getSQLState());
    }
}
