package io.locker.internal.sql;

import io.locker.internal.failure.Causes;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Arrays;
import java.util.Objects;

/**
 * The kinds of error that drivers report. Released jars of the guards and the SQL backends call these methods only once
 * a statement has failed, so a program with such a jar would not notice at its start that one is missing.
 */
public enum SqlFailure {
    /** A null, a check or a foreign key. */
    OTHER_CONSTRAINT,
    /** Any remaining violation, because the codes of an unknown product are not known. */
    DUPLICATE_KEY,
    /** The statement was rolled back after a deadlock or a concurrent update. */
    CONFLICT,
    LOCK_TIMEOUT,
    /** Oracle and HSQLDB also report a table in this way if the user has no privilege on it. */
    NO_TABLE,
    /** Other products report a missing table or privilege instead. */
    NO_SCHEMA,
    NO_DATABASE,
    /** SQL Server and Oracle's listener report a wrong name in the same way as a database that is restarting. */
    UNKNOWN_DATABASE,
    LOGIN_REFUSED,
    DENIED,
    READ_ONLY,
    /** The database cannot run the statement, or the URL is wrong. */
    UNUSABLE,
    /** Druid's SQL firewall has rejected the statement, and has not sent it. */
    FIREWALL,
    /** The connection has failed. */
    BROKEN,
    OTHER;

    public static final String UNUSABLE_STATE = "0A000";
    public static final String BROKEN_STATE = "08006";
    public static final String READ_ONLY_STATE = "25006";
    public static final String ROLLED_BACK_STATE = "40001";

    public static SqlFailure of(SQLException e) {
        String message = String.valueOf(e.getMessage());
        // Druid reports neither a state nor a code.
        if (Code.NO_STATE_OR_CODE.matches(e) && message.startsWith("sql injection violation")) {
            return FIREWALL;
        }
        // Firebird 3 has no code for a row that was deleted during an update.
        if (Code.FIREBIRD_FREE_TEXT.matches(e) && message.contains("cannot update erased record")) {
            return CONFLICT;
        }
        SqlFailure kind = Code.kindOf(e);
        boolean broken = Causes.include(e, IOException.class)
                || e instanceof SQLNonTransientConnectionException
                || e instanceof SQLRecoverableException;
        return kind == OTHER && broken ? BROKEN : kind;
    }

    /** Returns whether a transaction lost against another one, and may succeed when it is repeated. */
    public static boolean isConflict(SQLException e) {
        return Code.TRANSACTION_ROLLBACK.matches(e) || of(e) == CONFLICT;
    }

    /** Returns whether this is a serialization failure without the state 40001, as on MariaDB from 11.6.2. */
    public static boolean isSnapshotConflict(SQLException e) {
        return Code.isAny(
                e, Code.MARIADB_RECORD_CHANGED, Code.ORACLE_CANNOT_SERIALIZE, Code.SQL_SERVER_SNAPSHOT_CONFLICT);
    }

    /** Returns whether a table exists already, on Derby, Db2 and Oracle, or elsewhere after a lost race. */
    public static boolean isExistingTable(SQLException e) {
        return Code.isAny(
                e,
                Code.TABLE_EXISTS,
                Code.POSTGRES_DUPLICATE_TABLE,
                Code.DERBY_OBJECT_EXISTS,
                Code.DB2_DUPLICATE_NAME,
                Code.ORACLE_NAME_IN_USE,
                Code.SQL_SERVER_OBJECT_EXISTS);
    }

    /** Returns whether a statement gave up waiting, or was cancelled. */
    public static boolean isTimeout(SQLException e) {
        return e instanceof SQLTimeoutException
                || of(e) == LOCK_TIMEOUT
                || Code.isAny(e, Code.QUERY_CANCELLED, Code.OPERATION_CANCELLED, Code.TIMEOUT_EXPIRED);
    }

    /** Returns whether the connection may have failed. Otherwise the database has refused the statement. */
    public static boolean isConnectionFailure(SQLException e) {
        return Code.isAny(e, Code.CONNECTION_EXCEPTION, Code.POSTGRES_SHUTDOWN)
                || (Code.NO_STATE_OR_CODE.matches(e) && of(e) != FIREWALL)
                || e instanceof SQLTransientConnectionException
                || e instanceof SQLNonTransientConnectionException
                || e instanceof SQLRecoverableException
                || isTimeout(e);
    }

    public static String code(SQLException e) {
        return e.getSQLState() + "/" + e.getErrorCode();
    }

    /**
     * The error codes that Locker knows, each with its kind, its SQLSTATE and, where the state is not precise, the
     * vendor's code. The first row that matches decides the kind, so a single code precedes its class.
     *
     * <p>A star stands for the rest of a state, {@code none} for a missing state, and a space separates alternatives.
     * With {@code xopenStates=true}, SQL Server's driver reports nearly all errors of the server with the state 42000.
     */
    private enum Code {
        // Constraints other than a unique key. Many products give these the same state as a duplicate key.
        NOT_NULL_VIOLATION(OTHER_CONSTRAINT, "23502"),
        FOREIGN_KEY_VIOLATION(OTHER_CONSTRAINT, "23503"),
        PARENT_ROW_RESTRICTED(OTHER_CONSTRAINT, "23504"),
        H2_PARENT_MISSING(OTHER_CONSTRAINT, "23506"),
        CHECK_VIOLATION(OTHER_CONSTRAINT, "23513"),
        POSTGRES_CHECK_VIOLATION(OTHER_CONSTRAINT, "23514"),
        SQL_SERVER_NULL_VALUE(OTHER_CONSTRAINT, "23000 42000", 515),
        SQL_SERVER_CONSTRAINT_CONFLICT(OTHER_CONSTRAINT, "23000 42000", 547),
        ORACLE_NULL_INSERTED(OTHER_CONSTRAINT, "23000", 1400),
        ORACLE_UPDATED_TO_NULL(OTHER_CONSTRAINT, "23000", 1407),
        ORACLE_CHECK_VIOLATED(OTHER_CONSTRAINT, "23000", 2290),
        ORACLE_PARENT_MISSING(OTHER_CONSTRAINT, "23000", 2291),
        ORACLE_CHILD_FOUND(OTHER_CONSTRAINT, "23000", 2292),
        MYSQL_NULL_VALUE(OTHER_CONSTRAINT, "23000", 1048),
        MYSQL_ROW_IS_REFERENCED(OTHER_CONSTRAINT, "23000", 1451),
        MYSQL_NO_REFERENCED_ROW(OTHER_CONSTRAINT, "23000", 1452),
        MARIADB_CONSTRAINT_FAILED(OTHER_CONSTRAINT, "23000", 4025),
        FIREBIRD_INVALID_VALUE(OTHER_CONSTRAINT, "23000", 335544347),
        FIREBIRD_FOREIGN_KEY(OTHER_CONSTRAINT, "23000", 335544466),
        FIREBIRD_CHECK_VIOLATED(OTHER_CONSTRAINT, "23000", 335544558),

        // Any remaining violation counts as a duplicate key.
        INTEGRITY_VIOLATION(DUPLICATE_KEY, "23*"),
        SQL_SERVER_DUPLICATE_IN_INDEX(DUPLICATE_KEY, "42000", 2601),
        SQL_SERVER_DUPLICATE_KEY(DUPLICATE_KEY, "42000", 2627),
        SQLITE_CONSTRAINT(DUPLICATE_KEY, "none", 19),

        // Deadlocks and concurrent updates.
        SERIALIZATION_FAILURE(CONFLICT, "40001"),
        POSTGRES_DEADLOCK(CONFLICT, "40P01"),
        DB2_DEADLOCK_OR_TIMEOUT(CONFLICT, "57033"),
        H2_CONCURRENT_UPDATE(CONFLICT, "90131"),
        ORACLE_DEADLOCK(CONFLICT, "61000", 60),
        MARIADB_RECORD_CHANGED(CONFLICT, "HY000", 1020),
        ORACLE_CANNOT_SERIALIZE(CONFLICT, "72000", 8177),
        SQL_SERVER_DEADLOCK(CONFLICT, "42000", 1205),
        SQL_SERVER_SNAPSHOT_CONFLICT(CONFLICT, "S* 42000", 3960),

        // Waits for a lock.
        DERBY_LOCK_TIMEOUT(LOCK_TIMEOUT, "40XL1"),
        POSTGRES_LOCK_NOT_AVAILABLE(LOCK_TIMEOUT, "55P03"),
        H2_LOCK_TIMEOUT(LOCK_TIMEOUT, "HYT00", 50200),
        MYSQL_LOCK_WAIT_TIMEOUT(LOCK_TIMEOUT, "HY000", 1205),
        SQL_SERVER_LOCK_TIMEOUT(LOCK_TIMEOUT, "S* 42000", 1222),
        SQLITE_BUSY(LOCK_TIMEOUT, "none", 5),

        // Missing objects.
        TABLE_NOT_FOUND(NO_TABLE, "42S02"),
        H2_TABLE_NOT_FOUND_WITH_CANDIDATES(NO_TABLE, "42S03"),
        H2_TABLE_NOT_FOUND_IN_EMPTY_DATABASE(NO_TABLE, "42S04"),
        POSTGRES_UNDEFINED_TABLE(NO_TABLE, "42P01"),
        DERBY_TABLE_NOT_FOUND(NO_TABLE, "42X05"),
        DERBY_SCHEMA_NOT_FOUND(NO_TABLE, "42Y07"),
        DB2_UNDEFINED_NAME(NO_TABLE, "42704"),
        ORACLE_TABLE_NOT_FOUND(NO_TABLE, "42000", 942),
        HSQLDB_OBJECT_NOT_FOUND(NO_TABLE, "42501", -5501),
        SQL_SERVER_INVALID_OBJECT(NO_TABLE, "S*", 208),
        SQLITE_ERROR(NO_TABLE, "none", 1),
        INVALID_SCHEMA_NAME(NO_SCHEMA, "3F000"),
        H2_SCHEMA_NOT_FOUND(NO_SCHEMA, "90079"),
        H2_DATABASE_NOT_FOUND(NO_DATABASE, "90013"),
        H2_DATABASE_NOT_FOUND_WITH_IF_EXISTS(NO_DATABASE, "90146"),
        DERBY_DATABASE_NOT_FOUND(NO_DATABASE, "XJ004"),
        HSQLDB_DATABASE_NOT_FOUND(NO_DATABASE, "S1000", -465),
        SQL_SERVER_CANNOT_OPEN_DATABASE(UNKNOWN_DATABASE, "S* 08001", 4060),
        ORACLE_UNKNOWN_SID(UNKNOWN_DATABASE, "08* 66000", 12505),
        ORACLE_UNKNOWN_SERVICE(UNKNOWN_DATABASE, "08* 66000", 12514),

        // Refused logins.
        INVALID_AUTHORIZATION(LOGIN_REFUSED, "28*"),
        SQL_SERVER_UNTRUSTED_LOGIN(LOGIN_REFUSED, "S* 42000", 18452),
        SQL_SERVER_LOGIN_FAILED(LOGIN_REFUSED, "S* 08001", 18456),
        SQL_SERVER_ACCOUNT_DISABLED(LOGIN_REFUSED, "S* 42000", 18470),
        SQL_SERVER_ACCOUNT_LOCKED(LOGIN_REFUSED, "S* 42000", 18486),
        SQL_SERVER_PASSWORD_EXPIRED(LOGIN_REFUSED, "S* 42000", 18487),
        SQL_SERVER_PASSWORD_MUST_CHANGE(LOGIN_REFUSED, "S* 42000", 18488),
        ORACLE_NULL_PASSWORD(LOGIN_REFUSED, "72000", 1005),
        ORACLE_INVALID_CREDENTIALS(LOGIN_REFUSED, "72000", 1017),
        ORACLE_NO_CREATE_SESSION(LOGIN_REFUSED, "72000", 1045),
        ORACLE_ACCOUNT_LOCKED(LOGIN_REFUSED, "*", 28000),
        ORACLE_PASSWORD_EXPIRED(LOGIN_REFUSED, "*", 28001),
        DERBY_CONNECTION_REFUSED(LOGIN_REFUSED, "08004", 40000),
        DB2_NO_CONNECT_PRIVILEGE(LOGIN_REFUSED, "08004", -1060),
        MYSQL_UNSUPPORTED_AUTHENTICATION(LOGIN_REFUSED, "08004", 1251),

        // Missing privileges.
        DERBY_NO_TABLE_PRIVILEGE(DENIED, "42500"),
        INSUFFICIENT_PRIVILEGE(DENIED, "42501"),
        NO_PRIVILEGE_FOR_COLUMN_OR_OPERATION(DENIED, "42502"),
        DERBY_NO_ACCESS_TO_SCHEMA(DENIED, "42507"),
        H2_ADMIN_RIGHTS_REQUIRED(DENIED, "90040"),
        H2_NOT_ENOUGH_RIGHTS(DENIED, "90096"),
        SQL_SERVER_OBJECT_DENIED(DENIED, "S* 42000", 229),
        SQL_SERVER_DATABASE_DENIED(DENIED, "S* 42000", 262),
        SQL_SERVER_SCHEMA_DENIED(DENIED, "S* 42000", 2760),
        ORACLE_INSUFFICIENT_PRIVILEGES(DENIED, "42000", 1031),
        MYSQL_DATABASE_DENIED(DENIED, "42000", 1044),
        MYSQL_TABLE_DENIED(DENIED, "42000", 1142),
        ORACLE_MISSING_PRIVILEGE(DENIED, "*", 41900),

        // Servers and connections that do not write.
        READ_ONLY_TRANSACTION(READ_ONLY, "25006"),
        DERBY_READ_ONLY_CONNECTION(READ_ONLY, "25502"),
        H2_DATABASE_IS_READ_ONLY(READ_ONLY, "90097"),
        SQL_SERVER_DATABASE_IS_READ_ONLY(READ_ONLY, "S* 42000", 3906),
        ORACLE_DATABASE_IS_READ_ONLY(READ_ONLY, "*", 16000),
        MYSQL_OPTION_PREVENTS_STATEMENT(READ_ONLY, "HY000", 1290),

        // Oracle's driver also gives the state of a data exception to network errors, which prove nothing.
        ORACLE_DRIVER_ERROR(OTHER, "22000", 17000, 18999),

        // Statements that cannot run, and wrong URLs.
        FEATURE_NOT_SUPPORTED(UNUSABLE, "0A*"),
        DATA_EXCEPTION(UNUSABLE, "22*"),
        INVALID_CATALOG(UNUSABLE, "3D*"),
        INVALID_SCHEMA(UNUSABLE, "3F*"),
        ORACLE_NAME_IN_USE(UNUSABLE, "42000", 955),
        DB2_DUPLICATE_NAME(UNUSABLE, "42710"),
        POSTGRES_DUPLICATE_TABLE(UNUSABLE, "42P07"),
        TABLE_EXISTS(UNUSABLE, "42S01"),
        SYNTAX_OR_ACCESS_RULE_VIOLATION(UNUSABLE, "42*"),
        PROGRAM_LIMIT_EXCEEDED(UNUSABLE, "54*"),
        H2_RELATIVE_PATH_IN_URL(UNUSABLE, "90011"),
        H2_MALFORMED_URL(UNUSABLE, "90046"),
        H2_DUPLICATE_PROPERTY(UNUSABLE, "90066"),
        H2_UNSUPPORTED_SETTING(UNUSABLE, "90113"),
        H2_REMOTE_CREATION_FORBIDDEN(UNUSABLE, "90149"),
        SQL_SERVER_SYNTAX_ERROR(UNUSABLE, "S*", 102),
        SQL_SERVER_INVALID_COLUMN(UNUSABLE, "S*", 207),

        // Failed connections.
        CONNECTION_EXCEPTION(BROKEN, "08*"),

        // Codes of no kind, which only the methods above ask for.
        TRANSACTION_ROLLBACK(OTHER, "40*"),
        FIREBIRD_FREE_TEXT(OTHER, "HY000", 335544382),
        DERBY_OBJECT_EXISTS(OTHER, "X0Y32"),
        SQL_SERVER_OBJECT_EXISTS(OTHER, "S0001", 2714),
        QUERY_CANCELLED(OTHER, "57014"),
        OPERATION_CANCELLED(OTHER, "HY008"),
        TIMEOUT_EXPIRED(OTHER, "HYT00"),
        POSTGRES_SHUTDOWN(OTHER, "57P*"),
        NO_STATE_OR_CODE(OTHER, "none", 0);

        private final SqlFailure kind;
        private final String states;
        private final int firstCode;
        private final int lastCode;

        Code(SqlFailure kind, String states) {
            this(kind, states, Integer.MIN_VALUE, Integer.MAX_VALUE);
        }

        Code(SqlFailure kind, String states, int code) {
            this(kind, states, code, code);
        }

        Code(SqlFailure kind, String states, int firstCode, int lastCode) {
            this.kind = kind;
            this.states = states;
            this.firstCode = firstCode;
            this.lastCode = lastCode;
        }

        static SqlFailure kindOf(SQLException e) {
            return Arrays.stream(values())
                    .filter(row -> row.matches(e))
                    .findFirst()
                    .map(row -> row.kind)
                    .orElse(OTHER);
        }

        static boolean isAny(SQLException e, Code... rows) {
            return Arrays.stream(rows).anyMatch(row -> row.matches(e));
        }

        boolean matches(SQLException e) {
            String state = Objects.requireNonNullElse(e.getSQLState(), "none");
            return e.getErrorCode() >= firstCode
                    && e.getErrorCode() <= lastCode
                    && Arrays.stream(states.split(" ", -1))
                            .anyMatch(each -> each.endsWith("*")
                                    ? state.startsWith(each.substring(0, each.length() - 1))
                                    : state.equals(each));
        }
    }
}
