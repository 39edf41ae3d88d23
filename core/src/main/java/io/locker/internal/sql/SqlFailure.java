package io.locker.internal.sql;

import static io.locker.internal.sql.SqlErrorCode.CONNECTION_EXCEPTION;
import static io.locker.internal.sql.SqlErrorCode.DB2_DUPLICATE_NAME;
import static io.locker.internal.sql.SqlErrorCode.DERBY_OBJECT_EXISTS;
import static io.locker.internal.sql.SqlErrorCode.FIREBIRD_FREE_TEXT;
import static io.locker.internal.sql.SqlErrorCode.MARIADB_RECORD_CHANGED;
import static io.locker.internal.sql.SqlErrorCode.NO_STATE_OR_CODE;
import static io.locker.internal.sql.SqlErrorCode.OPERATION_CANCELLED;
import static io.locker.internal.sql.SqlErrorCode.ORACLE_CANNOT_SERIALIZE;
import static io.locker.internal.sql.SqlErrorCode.ORACLE_NAME_IN_USE;
import static io.locker.internal.sql.SqlErrorCode.POSTGRES_SHUTDOWN;
import static io.locker.internal.sql.SqlErrorCode.QUERY_CANCELLED;
import static io.locker.internal.sql.SqlErrorCode.SQL_SERVER_OBJECT_EXISTS;
import static io.locker.internal.sql.SqlErrorCode.SQL_SERVER_SNAPSHOT_CONFLICT;
import static io.locker.internal.sql.SqlErrorCode.TIMEOUT_EXPIRED;
import static io.locker.internal.sql.SqlErrorCode.TRANSACTION_ROLLBACK;
import static io.locker.internal.sql.SqlErrorCode.isAny;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.stream.Stream;

/** The kinds of error that drivers report. {@link SqlErrorCode} has the codes of each. */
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

    private static final int MAX_CAUSES = 20;

    public static SqlFailure of(SQLException e) {
        String message = String.valueOf(e.getMessage());
        // Druid reports neither a state nor a code.
        if (NO_STATE_OR_CODE.matches(e) && message.startsWith("sql injection violation")) {
            return FIREWALL;
        }
        // Firebird 3 has no code for a row that was deleted during an update.
        if (FIREBIRD_FREE_TEXT.matches(e) && message.contains("cannot update erased record")) {
            return CONFLICT;
        }
        SqlFailure kind = SqlErrorCode.kindOf(e);
        boolean broken = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(IOException.class::isInstance)
                || e instanceof SQLNonTransientConnectionException
                || e instanceof SQLRecoverableException;
        return kind == OTHER && broken ? BROKEN : kind;
    }

    /** Returns whether a transaction lost against another one, and may succeed when it is repeated. */
    public static boolean isConflict(SQLException e) {
        return TRANSACTION_ROLLBACK.matches(e) || of(e) == CONFLICT;
    }

    /** Returns whether this is a serialization failure without the state 40001, as on MariaDB from 11.6.2. */
    public static boolean isSnapshotConflict(SQLException e) {
        return isAny(e, MARIADB_RECORD_CHANGED, ORACLE_CANNOT_SERIALIZE, SQL_SERVER_SNAPSHOT_CONFLICT);
    }

    /** Returns whether a table exists already, on Derby, Db2 and Oracle, or after a lost race on SQL Server. */
    public static boolean isExistingTable(SQLException e) {
        return isAny(e, DERBY_OBJECT_EXISTS, DB2_DUPLICATE_NAME, ORACLE_NAME_IN_USE, SQL_SERVER_OBJECT_EXISTS);
    }

    /** Returns whether a statement gave up waiting, or was cancelled. */
    public static boolean isTimeout(SQLException e) {
        return e instanceof SQLTimeoutException
                || of(e) == LOCK_TIMEOUT
                || isAny(e, QUERY_CANCELLED, OPERATION_CANCELLED, TIMEOUT_EXPIRED);
    }

    /** Returns whether the connection may have failed. Otherwise the database has refused the statement. */
    public static boolean isConnectionFailure(SQLException e) {
        return isAny(e, CONNECTION_EXCEPTION, POSTGRES_SHUTDOWN)
                || (NO_STATE_OR_CODE.matches(e) && of(e) != FIREWALL)
                || e instanceof SQLTransientConnectionException
                || e instanceof SQLNonTransientConnectionException
                || e instanceof SQLRecoverableException
                || isTimeout(e);
    }

    public static String code(SQLException e) {
        return e.getSQLState() + "/" + e.getErrorCode();
    }
}
