package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The SQL of the guard for one kind of database. {@code $t} stands for the guard's table.
 *
 * <p>The table has a row for each resource, and one that is named {@value #FLOOR}, which no resource can be, because
 * names cannot begin with a space.
 */
record Dialect(SqlProduct product) {
    /** The name of the row with the greatest token of all rows that were removed. */
    static final String FLOOR = " floor";

    static Dialect of(Connection connection) throws SQLException {
        return of(Statements.of(connection));
    }

    static Dialect of(Statements statements) throws SQLException {
        SqlProduct product = statements.product();
        if (product == SqlProduct.MYSQL) {
            String version = statements.version();
            if (SqlProduct.Lookalike.of(version).equals(Optional.of(SqlProduct.Lookalike.TIDB))) {
                throw new SQLException("The guard does not support TiDB, which has no shared row locks, and nothing was"
                        + " done. version=" + version);
            }
        }
        return new Dialect(product);
    }

    static boolean supports(SqlProduct product) {
        return !product.nameType().isEmpty();
    }

    /** Sets a parameter. SQL Server's driver may be set to send plain strings in a code page that loses characters. */
    void bind(PreparedStatement statement, int index, Object value) throws SQLException {
        if (!(value instanceof String text)) {
            statement.setObject(index, value);
        } else if (product == SqlProduct.SQLSERVER) {
            statement.setNString(index, text);
        } else {
            statement.setString(index, text);
        }
    }

    /** The clause with which a query takes shared row locks. */
    private String sharing() {
        return switch (product) {
            case POSTGRESQL -> " for share";
            case MYSQL -> " lock in share mode";
            default -> "";
        };
    }

    /** The clause that keeps a standby from answering a query. On MySQL it would lock the gaps of missing rows. */
    String onlyAtPrimary() {
        return product == SqlProduct.POSTGRESQL ? " for update" : "";
    }

    /** The statement that creates the table, without its floor. */
    String schema(String table) {
        String create = createTable() + " (resource $n" + (product == SqlProduct.DB2 ? " not null" : "")
                + " primary key, token bigint not null, seen_at bigint not null)";
        // Room beside each row, so that a new version of it stays on its page and out of the index.
        String storage = product == SqlProduct.POSTGRESQL ? " with (fillfactor = 50)" : product.tableOptions();
        return fill(create + storage, table);
    }

    /** Adds the floor, or fails by a violated constraint if it is there. */
    String addFloor(String table) {
        return fill("insert into $t (resource, token, seen_at) values ('" + FLOOR + "', 0, 0)", table);
    }

    /** Adds the floor unless a look finds it. */
    String addMissingFloor(String table) {
        String oneRow = switch (product) {
            case MYSQL, ORACLE -> " from dual";
            case DERBY, DB2 -> " from sysibm.sysdummy1";
            case HSQLDB -> " from (values (0))";
            default -> "";
        };
        String floor = "insert into $t (resource, token, seen_at) select '" + FLOOR + "', 0, 0" + oneRow
                + " where not exists (select 1 from $t where resource = '" + FLOOR + "')";
        return fill(floor, table);
    }

    /** Derby has no conditional form, and Oracle and Db2 have one only in their latest versions. */
    private String createTable() {
        return switch (product) {
            case DERBY, ORACLE, DB2 -> "create table $t";
            case SQLSERVER -> "if object_id('$t') is null create table $t";
            default -> "create table if not exists $t";
        };
    }

    /**
     * Raises the token of a known resource; parameters are token, resource, token. H2 compares a row with its snapshot
     * by value, so there the time advances by at least a second if the token stays the same.
     */
    String raise(String table) {
        String onH2 = "update $t set token = ?1, seen_at = case when token = ?1 then greatest($s, seen_at + 1)"
                + " else $s end where resource = ?2 and token <= ?3";
        // SQLite compiles this for each check, so it is short. The column's affinity makes a number of the time.
        String onSqlite = "update $t set token = ?, seen_at = strftime('%s') where resource = ? and token <= ?";
        String elsewhere = "update $t set token = ?, seen_at = $s where resource = ? and token <= ?" + telling();
        String sql = switch (product) {
            case H2 -> onH2;
            case SQLITE -> onSqlite;
            default -> elsewhere;
        };
        return fill(sql, table);
    }

    /** Adds a resource, or does nothing (or fails by a violated constraint) if it is there; resource, token. */
    String add(String table) {
        String conflict = ignoresDuplicates() ? " on conflict (resource) do nothing" : "";
        String mark = product == SqlProduct.POSTGRESQL ? ", case " + whenMarked("resource") + " then true end" : "";
        return fill("insert into $t (resource, token, seen_at) values (?, ?, $s)" + conflict + telling() + mark, table);
    }

    /**
     * The last conditions of a {@code case} on PostgreSQL, which hold unless another transaction is known to be adding
     * a row. A transaction makes that known by an advisory lock, so that others can name its session. It takes 16 of
     * them at most, because they fill shared memory. The trigger takes the same locks.
     */
    static String whenMarked(String resource) {
        String marks = "current_setting('locker.marks', true)";
        return "when length(" + marks + ") >= 16 then true when set_config('locker.marks', concat(" + marks
                + ", '.'), true) <> '' and pg_try_advisory_xact_lock(" + keyOf(resource) + ")";
    }

    private static String keyOf(String resource) {
        return "hashtextextended(" + resource + ", '$t'::regclass::oid::bigint)";
    }

    /** Raises the token of a row that was added below the floor, and shows it to no trigger; token, resource, token. */
    String raiseToFloor(String table) {
        return fill("update $t set token = ? where resource = ? and token < ?", table);
    }

    /** Whether {@link #add} does nothing for a resource that is there. */
    boolean ignoresDuplicates() {
        return product == SqlProduct.POSTGRESQL || product == SqlProduct.SQLITE;
    }

    /** Where the same statement can tell the trigger which token was let in, it does. */
    private String telling() {
        return product == SqlProduct.POSTGRESQL ? " returning " + PostgresTrigger.SHOW : "";
    }

    /** Whether {@link #raise} and {@link #add} answer with a row instead of a count. */
    boolean answersWithRows() {
        return product == SqlProduct.POSTGRESQL;
    }

    /** Reads the token of a resource; resource. */
    String look(String table) {
        return fill("select token from $t where resource = ?", table);
    }

    /** Reads the floor as it is committed now, and keeps it where it is until the end of the transaction. */
    String floor(String table) {
        String hint = product == SqlProduct.SQLSERVER ? " with (repeatableread)" : "";
        return fill("select token from $t" + hint + " where resource = '" + FLOOR + "'" + sharing(), table);
    }

    /** The statement that creates the table of outcomes. */
    String outcomesSchema(String table) {
        String client =
                product == SqlProduct.SQLSERVER ? "nvarchar(64) collate Latin1_General_100_BIN2" : "varchar(64)";
        // Oracle stores an empty text as null.
        String create = createTable() + " (resource $n not null, client " + client + " not null,"
                + " answered bigint not null, outcomes " + product.longTextType()
                + (product == SqlProduct.ORACLE ? "" : " not null")
                + ", seen_at bigint not null, primary key (resource, client))";
        return fill(create + product.tableOptions(), table);
    }

    /**
     * Puts the table, the type of names, the time, and the key of a resource's advisory lock into a statement. Oracle
     * reserves the word resource.
     */
    String fill(String sql, String table) {
        String own = product == SqlProduct.ORACLE
                ? sql.replace("resource", "\"RESOURCE\"").replace("bigint", "number(19)")
                : sql;
        return own.replace("$k", keyOf("?"))
                .replace("$n", product.nameType())
                .replace("$t", table)
                .replace("$s", product.epochSeconds());
    }
}
