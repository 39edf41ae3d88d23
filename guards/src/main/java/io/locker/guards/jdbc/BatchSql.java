package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.util.Collections;

/** The statements that check a {@link Batch}. Each writes, and so locks, the rows in the order of its parameters. */
record BatchSql(Dialect dialect, String table) {

    /**
     * Adds or raises rows on PostgreSQL, up to the first that has a greater token, or that another transaction is known
     * to have; the lines of the resources, and of the tokens. Returns each resource that it has written, and 1 if its
     * row is new.
     *
     * <p>PostgreSQL filters and writes one row after the other, so a setting can carry the stop to the later ones. The
     * subquery that clears it runs once. The others are scalar, because {@code exists} may scan the whole table.
     */
    String admitWhileFree() {
        String stop = "set_config('locker.stopped', 'on', true) is null";
        String row = "select true from $t k where k.resource = o.resource";
        String sql = "insert into $t as g (resource, token, seen_at) select o.resource, o.token, $s from "
                + PostgresTrigger.OFFERS + " where case"
                + " when (select set_config('locker.stopped', '', true)) <> current_setting('locker.stopped')"
                + " then false when (" + row + " and k.token <= o.token for update skip locked) then true"
                + " when (" + row + ") then " + stop + " " + Dialect.whenMarked("o.resource") + " then true"
                + " else " + stop + " end on conflict (resource) do update"
                + " set token = excluded.token, seen_at = excluded.seen_at where g.token <= excluded.token"
                + " returning resource, (xmax = 0)::int, " + PostgresTrigger.SHOW;
        return dialect.fill(sql, table);
    }

    /** Does what {@link Dialect#addOrLock} does; resource and token of each row. */
    String addOrLock(int rows) {
        return dialect.fill(insert(rows) + " on duplicate key update token = token", table);
    }

    /** Does what {@link Dialect#addOrRaise} does; resource and token of each row. */
    String addOrRaise(int rows) {
        return dialect.fill(
                insert(rows) + " on duplicate key update seen_at = case when token = values(token)"
                        + " then greatest($s, seen_at + 1) else $s end, token = greatest(token, values(token))",
                table);
    }

    private static String insert(int rows) {
        return "insert into $t (resource, token, seen_at) values " + list("(?, ?, $s)", rows);
    }

    /**
     * Does what {@link Dialect#rows} does; each resource. Without the hint, InnoDB would scan a small table, and wait
     * for the rows of other resources.
     */
    String rows(int rows, boolean committedNow, boolean readsFloor) {
        String floor = readsFloor ? ", '" + Dialect.FLOOR + "'" : "";
        return dialect.fill(
                "select resource, token, seen_at from $t force index (primary) where resource in (" + list("?", rows)
                        + floor + ")" + (committedNow ? " lock in share mode" : ""),
                table);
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

    /** Adds or raises one row, and counts it unless it has a greater token; resource, token, token, resource, token. */
    String merge() {
        SqlProduct product = dialect.product();
        if (product == SqlProduct.SQLITE) {
            return dialect.fill(
                    "insert into $t (resource, token, seen_at) values (?4, ?5, $s) on conflict (resource)"
                            + " do update set token = ?2, seen_at = $s where token <= ?3",
                    table);
        }
        String oneRow = switch (product) {
            case ORACLE -> "dual";
            case DERBY, DB2 -> "sysibm.sysdummy1";
            default -> "(values (0)) as o (unused)";
        };
        String raise = product == SqlProduct.ORACLE
                ? "when matched then update set token = ?, seen_at = $s where g.token <= ?"
                : "when matched and g.token <= ? then update set token = ?, seen_at = $s";
        return dialect.fill(
                "merge into $t g using " + oneRow + " on (g.resource = ?) " + raise
                        + " when not matched then insert (resource, token, seen_at) values (?, ?, $s)"
                        + (product == SqlProduct.SQLSERVER ? ";" : ""),
                table);
    }

    private static String list(String item, int count) {
        return String.join(", ", Collections.nCopies(count, item));
    }
}
