package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.util.List;

/**
 * The check of {@code locker doctor} for transactions that keep rows of the table {@code locker_guard}. The database
 * does not know whether such a transaction still has its lock. So one is a finding only if it has been idle for three
 * seconds, or is that old and keeps another waiting. One that is merely long is named as not checked.
 */
record GuardedTransactions(ServerQueries queries, Checkup checkup) {
    /**
     * Leaves out the transactions that only wait for another one of these. The age of another user's transaction is
     * hidden, so it counts if it keeps somebody waiting.
     */
    private static final String ON_POSTGRESQL = """
            with guarded as (select distinct pid from pg_locks
                where granted and mode in ('RowShareLock', 'RowExclusiveLock')
                    and database = (select oid from pg_database where datname = current_database())
                    and relation in (select oid from pg_class where relname = 'locker_guard'))
            select pid, format('user=%s application="%s"', usename, application_name)
                    || coalesce(' openFor=' || extract(epoch from now() - xact_start)::bigint || 's', ''),
                ((state like 'idle%' and state_change < now() - interval '3 s')
                    or exists (select from guarded w where a.pid = any (pg_blocking_pids(w.pid))))::text
            from guarded join pg_stat_activity a using (pid)
            where backend_xid is not null and not pg_blocking_pids(pid) && array(select pid from guarded)
                and coalesce(xact_start < now() - interval '3 s', true)
            order by age(backend_xid) desc limit 10""";

    private static final String MYSQL_HAS_TABLE =
            "select 1 from information_schema.tables where table_name = 'locker_guard' limit 1";

    /** InnoDB does not tell which tables a transaction has locked, so the session's database has to do. */
    private static final String ON_MYSQL = """
            select id, concat('user=', user, ' host=', host, ' openFor=', age, 's'),
                if(command = 'Sleep' and time >= 3, 'true', 'false')
            from (select trx_mysql_thread_id, trx_state, trx_rows_modified,
                      timestampdiff(second, trx_started, convert_tz(now(), @@session.time_zone, 'SYSTEM')) age
                  from information_schema.innodb_trx) transactions
                join information_schema.processlist on id = trx_mysql_thread_id
            where age >= 3 and trx_rows_modified > 0 and trx_state <> 'LOCK WAIT'
                and db in (select table_schema from information_schema.tables where table_name = 'locker_guard')
            order by age desc limit 10""";

    void examinePostgres() {
        try {
            for (List<String> row : queries.rows(ON_POSTGRESQL)) {
                report(
                        "An open transaction keeps a row of locker_guard, and later holders of that lock cannot pass"
                                + " the guard until it ends.",
                        row,
                        "select pg_terminate_backend(" + row.getFirst() + ")");
            }
        } catch (NotPermittedException | BackendUnavailableException e) {
            reportUnlisted(e);
        }
    }

    void examineMysql() {
        try {
            if (queries.rows(MYSQL_HAS_TABLE).isEmpty()) {
                return;
            }
            for (List<String> row : queries.rows(ON_MYSQL)) {
                report(
                        "An open transaction has changed rows in the database of locker_guard; if it is guarded,"
                                + " later holders of its lock cannot pass the guard until it ends.",
                        row,
                        "kill " + row.getFirst());
            }
        } catch (NotPermittedException | BackendUnavailableException e) {
            reportUnlisted(e);
        }
    }

    private void report(String sentence, List<String> row, String end) {
        if (!Boolean.parseBoolean(row.get(2))) {
            checkup.notChecked(Check.CAPACITY, sentence + " It may still be working." + fields(row));
            return;
        }
        checkup.finding(
                Check.CAPACITY,
                sentence + fields(row),
                Guarantee.PROGRESS,
                "Let the transaction finish if it is still working. If it hangs, end it with: " + end);
    }

    private static String fields(List<String> row) {
        return " session=" + row.get(0) + " " + row.get(1);
    }

    private void reportUnlisted(RuntimeException why) {
        checkup.notChecked(
                Check.CAPACITY, "The server did not list the guard's open transactions. detail=" + why.getMessage());
    }
}
