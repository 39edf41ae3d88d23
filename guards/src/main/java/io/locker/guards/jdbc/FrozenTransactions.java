package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.sql.SqlFailure;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Ends the session of PostgreSQL in which an earlier holder has frozen, under the conditions that {@link JdbcGuard}
 * states.
 *
 * <p>The statement that ends the session tests all of them, on the server's clock. The check reads that clock first,
 * and its hold afterwards. So if the checking process is itself delayed, the grant only seems earlier, and the end of
 * the hold's validity too.
 *
 * @param holds those of the check; empty if it may end no session
 */
record FrozenTransactions(LimitedStatements limited, String table, List<Hold> holds) {
    /**
     * Reads the clock in microseconds, unless a refusal of the next statement would abort the transaction. It also
     * discards what the transaction has read about other sessions, which the server would keep until its end.
     */
    private static final String CLOCK = """
            select (extract(epoch from clock_timestamp()) * 1000000)::bigint, pg_stat_clear_snapshot()::text
            where has_table_privilege('pg_stat_activity', 'select')
                and has_function_privilege('pg_stat_get_activity'::regproc::oid, 'execute')
                and has_function_privilege('pg_terminate_backend'::regproc::oid, 'execute')""";

    /**
     * Takes the lease, the session, its transaction, the table, the grant, the end of the validity, the lease again,
     * and the end of the check's limit. If the session will have been idle for long enough only before that end, the
     * statement pauses instead, because a wait for the row could end only by aborting the transaction.
     */
    private static final String END = """
            select case when idle_since + ? > micros then 'early' || pg_sleep(0.05)::text
                    when pg_terminate_backend(pid) then 'ended' else 'gone' end,
                (micros - idle_since) / 1000, concat(client_addr), concat(application_name)
            from (select *, (extract(epoch from state_change) * 1000000)::bigint as idle_since,
                    (extract(epoch from clock_timestamp()) * 1000000)::bigint as micros from pg_stat_activity) a
            where pid::text = ? and state = 'idle in transaction'
                and usename = session_user and pg_has_role(usesysid, 'usage')
                and exists (select 1 from pg_locks l where l.pid = a.pid and l.transactionid::text = ?)
                and exists (select 1 from pg_locks l where l.pid = a.pid and l.relation = to_regclass(?)::oid
                    and l.mode = 'RowExclusiveLock')
                and idle_since < ? and micros < ? and idle_since + ? <= greatest(micros, ?)""";

    /** Returns once the sessions that have a resource's row are ended, or must be waited for. */
    void endIfFrozen(List<BlockingSession> sessions, String resource) throws SQLException {
        Hold hold = holdOf(resource).orElse(null);
        HoldOrigin.Known known = hold == null ? null : HoldOrigin.known(hold).orElse(null);
        boolean isExact = sessions.stream().map(BlockingSession::pid).distinct().count() == 1;
        if (hold == null || known == null || !isExact) {
            return;
        }
        List<String> outcome;
        do {
            outcome = tryToEnd(sessions.getFirst(), hold, known);
        } while (!outcome.isEmpty() && outcome.getFirst().equals("early"));
        if (!outcome.isEmpty() && outcome.getFirst().equals("ended")) {
            known.origin().onFrozenTransactionEnded().run();
            System.getLogger(JdbcGuard.class.getName())
                    .log(
                            Level.WARNING,
                            "The guard has ended the database session of an earlier holder that was frozen inside its"
                                    + " transaction, which is rolled back. resource=" + resource + " session="
                                    + sessions.getFirst().pid() + " idle=" + outcome.get(1) + "ms client="
                                    + outcome.get(2) + " application=\"" + outcome.get(3) + '"');
        }
    }

    /** A single hold may guard a resource of any name. */
    private Optional<Hold> holdOf(String resource) {
        return holds.stream()
                .filter(hold -> holds.size() == 1 || hold.name().value().equals(resource))
                .findFirst();
    }

    /** Returns the row of {@link #END}; empty if a condition does not hold. */
    private List<String> tryToEnd(BlockingSession session, Hold hold, HoldOrigin.Known known) throws SQLException {
        try {
            List<List<String>> clock = limited.statements().query(1, CLOCK);
            if (clock.isEmpty() || !hold.isValid()) {
                return List.of();
            }
            long now = Long.parseLong(clock.getFirst().getFirst());
            long lease = known.leaseNanos() / 1_000;
            Object[] parameters = {
                lease,
                session.pid(),
                session.transaction(),
                table,
                now - known.heldNanos() / 1_000,
                now + hold.remaining().toNanos() / 1_000,
                lease,
                now + limited.nanosLeft() / 1_000
            };
            return limited.statements().query(4, END, parameters).stream()
                    .findFirst()
                    .orElse(List.of());
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw e;
            }
            return List.of();
        }
    }
}
