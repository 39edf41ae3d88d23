package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.util.Collections;

/** The statements that check a {@link Batch}. Each writes, and so locks, the rows in the order of its parameters. */
record BatchSql(Dialect dialect, String table) {

    /** In the result of {@link #admitWhileFree}, stands for a row that was there before. */
    static final long KNOWN_ROW = -2;

    /** Stands there for a floor that is missing, that a clean-up is raising, or that was not asked for. */
    static final long UNREAD_FLOOR = -1;

    /**
     * Adds or raises rows on PostgreSQL, up to the first that has a greater token, or that another transaction is known
     * to have; the lines of the resources, and of the tokens. Returns each resource that it has written, and for a new
     * one the {@link Dialect#floor} after the insert.
     *
     * <p>PostgreSQL filters and writes one row after the other, so a setting can carry the stop to the later ones. The
     * subquery that clears it runs once. The others are scalar, because {@code exists} may scan the whole table.
     *
     * <p>Subqueries hide the parameters from the planner. If it could count the lines, it would plan each execution
     * anew, which takes longer than the execution.
     */
    String admitWhileFree(boolean readsFloor) {
        String stop = "set_config('locker.stopped', 'on', true) is null";
        String row = "select true from $t k where k.resource = o.resource";
        String floor = readsFloor ? "(" + dialect.floor(table) + " skip locked)" : "null";
        String sql = "insert into $t as g (resource, token, seen_at) select o.resource, o.token, $s from "
                + PostgresTrigger.OFFERS.replace("?", "(select ?::text)") + " where case"
                + " when (select set_config('locker.stopped', '', true)) <> current_setting('locker.stopped')"
                + " then false when (" + row + " and k.token <= o.token for update skip locked) then true"
                + " when (" + row + ") then " + stop + " " + Dialect.whenMarked("o.resource") + " then true"
                + " else " + stop + " end on conflict (resource) do update"
                + " set token = excluded.token, seen_at = excluded.seen_at where g.token <= excluded.token"
                + " returning resource, case when xmax = 0 then coalesce(" + floor + ", " + UNREAD_FLOOR + ") else "
                + KNOWN_ROW + " end, " + PostgresTrigger.SHOW;
        return dialect.fill(sql, table);
    }

    /** Adds rows on MySQL, or locks them without writing new versions; resource and token of each row. */
    String addOrLock(int rows) {
        return dialect.fill(insert(rows) + " on duplicate key update token = token", table);
    }

    /**
     * Adds or raises rows on MySQL; resource and token of each row. If a token stays the same, the time advances by at
     * least a second, so that the row differs from all its earlier versions.
     */
    String addOrRaise(int rows) {
        return dialect.fill(
                insert(rows) + " on duplicate key update seen_at = case when token = values(token)"
                        + " then greatest($s, seen_at + 1) else $s end, token = greatest(token, values(token))",
                table);
    }

    private static String insert(int rows) {
        return "insert into $t (resource, token, seen_at) values " + list("(?, ?, $s)", rows);
    }

    /** Reads rows on MySQL as they are committed now, and perhaps the floor; each resource. The last column is 1. */
    String committedRows(int rows, boolean readsFloor) {
        String floor = readsFloor ? ", '" + Dialect.FLOOR + "'" : "";
        return select(1, list("?", rows) + floor) + " lock in share mode";
    }

    /** Also reads those rows from the snapshot, with 0 as their last column; all resources, and then all again. */
    String committedAndSnapshotRows(int rows, boolean readsFloor) {
        return "(" + committedRows(rows, readsFloor) + ") union all (" + select(0, list("?", rows)) + ")";
    }

    /** Without the hint, InnoDB would scan a small table, and wait for the rows of other resources. */
    private String select(int mark, String resources) {
        return "select resource, token, seen_at, " + mark + " from " + table
                + " force index (primary) where resource in (" + resources + ")";
    }

    /** Adds or raises rows on H2, and counts those that had no greater token; resource and token of each row. */
    String mergeAll(int rows) {
        return dialect.fill(
                "merge into $t g using (values " + list("(cast(? as $n), cast(? as bigint))", rows)
                        + ") o (resource, token) on g.resource = o.resource when matched and g.token <= o.token"
                        + " then update set token = o.token, seen_at = case when g.token = o.token"
                        + " then greatest($s, g.seen_at + 1) else $s end"
                        + " when not matched then insert (resource, token, seen_at) values (o.resource, o.token, $s)",
                table);
    }

    /**
     * Adds or raises one row on SQLite, HSQLDB or Derby, and counts it unless it has a greater token; resource, token,
     * token, resource, token.
     */
    String merge() {
        SqlProduct product = dialect.product();
        if (product == SqlProduct.SQLITE) {
            return dialect.fill(
                    "insert into $t (resource, token, seen_at) values (?4, ?5, $s) on conflict (resource)"
                            + " do update set token = ?2, seen_at = $s where token <= ?3",
                    table);
        }
        String oneRow = product == SqlProduct.DERBY ? "sysibm.sysdummy1" : "(values (0)) as o (unused)";
        return dialect.fill(
                "merge into $t g using " + oneRow + " on (g.resource = ?)"
                        + " when matched and g.token <= ? then update set token = ?, seen_at = $s"
                        + " when not matched then insert (resource, token, seen_at) values (?, ?, $s)",
                table);
    }

    private static String list(String item, int count) {
        return String.join(", ", Collections.nCopies(count, item));
    }
}
