package io.locker.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The SQL products that Locker knows, with their column types and the queries about their servers. The portable store
 * and the guards build their statements from it. An empty text means that Locker knows no such SQL for the product.
 *
 * <p>It is in the core because the guards must not depend on the drivers that {@code locker-jdbc} brings.
 */
public enum SqlProduct {
    H2("H2", "varbinary(#)", "varbinary(#)", "select cast(extract(epoch from current_timestamp) * 1000 as bigint)"),
    HSQLDB("HSQL Database Engine", "varbinary(#)", "varbinary(#)", "values (unix_millis())"),
    /** Derby reports only local time, which is ambiguous when daylight saving time ends. */
    DERBY("Apache Derby", "varchar(#) for bit data", "blob(#)", ""),
    SQLSERVER("Microsoft SQL Server", "varbinary(#)", "varbinary(max)", "select sysutcdatetime()"),
    ORACLE("Oracle", "raw(#)", "blob", "select sys_extract_utc(systimestamp) from dual"),
    DB2(
            "DB2.*",
            "varchar(#) for bit data",
            "blob(#)",
            "select current timestamp - current timezone from sysibm.sysdummy1"),
    POSTGRESQL("PostgreSQL", "bytea", "bytea", "select clock_timestamp() at time zone 'UTC'"),
    MYSQL(
            "MySQL|MariaDB",
            "varbinary(#)",
            "mediumblob",
            "select timestampdiff(microsecond, '1970-01-01', utc_timestamp(3)) div 1000 as millis"),
    SQLITE("SQLite", "blob", "blob", "select cast(unixepoch('subsec') * 1000 as integer)"),
    /** Firebird 3 has no {@code varbinary}, and reports only local time. */
    FIREBIRD("Firebird.*", "varchar(#) character set octets", "blob", ""),
    /** Any other product, with the types of the SQL standard. */
    OTHER(".*", "varbinary(#)", "blob", "");

    /** A product that drivers take for PostgreSQL or MySQL. Only the server's version text tells it apart. */
    public enum Lookalike {
        COCKROACHDB("CockroachDB"),
        TIDB("-TiDB"),
        YUGABYTEDB("-YB-");

        private final String mark;

        Lookalike(String mark) {
            this.mark = mark;
        }

        public static Optional<Lookalike> of(String version) {
            return Arrays.stream(values())
                    .filter(each -> version.contains(each.mark))
                    .findFirst();
        }
    }

    private final Pattern productName;
    private final String keyType;
    private final String valueType;
    private final String timeQuery;

    SqlProduct(String productName, String keyType, String valueType, String timeQuery) {
        this.productName = Pattern.compile(productName, Pattern.DOTALL | Pattern.CASE_INSENSITIVE);
        this.keyType = keyType;
        this.valueType = valueType;
        this.timeQuery = timeQuery;
    }

    /** Returns the product that the driver names, which a {@link Lookalike} may only imitate. */
    public static SqlProduct of(Connection connection) throws SQLException {
        String productName = connection.getMetaData().getDatabaseProductName();
        return Arrays.stream(values())
                .filter(product -> product.productName.matcher(productName).matches())
                .findFirst()
                .orElseThrow();
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the driver is known to implement {@link Connection#setNetworkTimeout}. */
    public boolean hasNetworkTimeout() {
        return switch (this) {
            case SQLSERVER, ORACLE, DB2, POSTGRESQL, MYSQL -> true;
            case H2, HSQLDB, DERBY, SQLITE, FIREBIRD, OTHER -> false;
        };
    }

    /** Returns a binary type that can be compared and indexed. */
    public String keyType(int bytes) {
        return keyType.replace("#", Integer.toString(bytes));
    }

    public String valueType(int bytes) {
        return valueType.replace("#", Integer.toString(bytes));
    }

    /**
     * Returns a text type that can be a key, and distinguishes all names of locks.
     *
     * <p>On SQL Server, a guard's primary key must be clustered, or a second check in a transaction deadlocks with a
     * waiting one. Such a key has at most 900 bytes, which must also hold a client's id. A name has at most 340 UTF-16
     * units.
     */
    public String nameType() {
        return switch (this) {
            case POSTGRESQL, SQLITE -> "text";
            case H2, HSQLDB, DERBY, DB2 -> "varchar(512)";
            case MYSQL -> "varchar(255) character set utf8mb4 collate utf8mb4_bin";
            case SQLSERVER -> "nvarchar(384) collate Latin1_General_100_BIN2";
            case ORACLE -> "varchar2(512 char)";
            case FIREBIRD, OTHER -> "";
        };
    }

    public String longTextType() {
        return switch (this) {
            case POSTGRESQL, SQLITE -> "text";
            case H2 -> "character large object";
            case MYSQL -> "mediumtext character set utf8mb4 collate utf8mb4_bin";
            case HSQLDB -> "longvarchar";
            case DERBY, ORACLE -> "clob";
            case DB2 -> "clob(16M)";
            case SQLSERVER -> "nvarchar(max)";
            case FIREBIRD, OTHER -> "";
        };
    }

    /** Returns what follows the columns of a table that needs transactions and row locks. */
    public String tableOptions() {
        return this == MYSQL ? " engine = InnoDB" : "";
    }

    /** Returns an expression for the seconds since 1970. Derby's can be wrong by an hour of daylight saving time. */
    public String epochSeconds() {
        return switch (this) {
            case POSTGRESQL -> "extract(epoch from clock_timestamp())::bigint";
            case SQLITE -> "cast(strftime('%s', 'now') as integer)";
            case H2 -> "cast(extract(epoch from current_timestamp) as bigint)";
            case MYSQL, HSQLDB -> "unix_timestamp()";
            case DERBY -> "{fn timestampdiff(sql_tsi_second, timestamp('1970-01-01 00:00:00'), current_timestamp)}";
            case SQLSERVER -> "datediff_big(second, '19700101', sysutcdatetime())";
            case ORACLE -> "round((cast(sys_extract_utc(systimestamp) as date) - date '1970-01-01') * 86400)";
            case DB2 ->
                "(bigint(days(current timestamp - current timezone) - days('1970-01-01')) * 86400"
                        + " + midnight_seconds(current timestamp - current timezone))";
            case FIREBIRD, OTHER -> "";
        };
    }

    /** Returns a query for the server's time, as a timestamp in UTC or as milliseconds since 1970. */
    public String timeQuery() {
        return timeQuery;
    }

    /** Returns a query for a count that is zero if the server writes each commit before it responds. */
    public String delayedCommitsQuery() {
        return switch (this) {
            case H2 ->
                "select count(*) from information_schema.settings"
                        + " where setting_name = 'WRITE_DELAY' and setting_value <> '0'";
            case HSQLDB ->
                "select count(*) from information_schema.system_properties"
                        + " where property_name = 'hsqldb.write_delay' and property_value <> 'false'";
            case DERBY, DB2 -> "select 0 from sysibm.sysdummy1";
            case SQLSERVER ->
                "select count(*) from sys.databases where name = db_name() and delayed_durability_desc = 'FORCED'";
            case ORACLE ->
                "select count(*) from v$parameter"
                        + " where name in ('commit_wait', 'commit_write') and upper(value) like '%NOWAIT%'";
            case POSTGRESQL, MYSQL, SQLITE, FIREBIRD, OTHER -> "";
        };
    }

    /** Returns what an operator does about delayed commits. */
    public String delayedCommitsFix() {
        return switch (this) {
            case H2 -> "Add ;WRITE_DELAY=0 to the URL.";
            case HSQLDB -> "Run SET FILES WRITE DELAY FALSE.";
            case SQLSERVER -> "Set the database's DELAYED_DURABILITY to ALLOWED or DISABLED.";
            default -> "Make the server wait for its log at each commit.";
        };
    }

    /** Returns a query for a count that is zero if the connection has no uncommitted work. */
    public String openTransactionQuery() {
        return switch (this) {
            case H2 ->
                "select count(*) from information_schema.sessions"
                        + " where session_id = session_id() and contains_uncommitted";
            case HSQLDB -> "values (transaction_size())";
            case SQLSERVER -> "select @@trancount";
            case ORACLE -> "select count(dbms_transaction.local_transaction_id) from dual";
            default -> "";
        };
    }
}
