package io.locker.internal.sql;

/** The kinds of error that drivers report. */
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
}
