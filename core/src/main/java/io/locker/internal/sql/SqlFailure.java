package io.locker.internal.sql;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds of error that drivers report. Each pattern matches {@code SQLSTATE/vendor code}, and the first match
 * counts. It has the state alone where that is precise, and the code too for SQL Server, Oracle, MySQL, Firebird and
 * SQLite.
 */
public enum SqlFailure {
    /** A null, a check or a foreign key. Many products give these the same state as a duplicate key. */
    OTHER_CONSTRAINT("235(0[2346]|1[34])/.*|23000/(515|547|140[07]|229[012]|1048|145[12]|4025|335544(347|466|558))"),
    /** Any remaining violation, because the codes of an unknown product are not known. */
    DUPLICATE_KEY("23.../.*|null/19"),
    /** The statement was rolled back after a deadlock or a concurrent update. */
    CONFLICT("(40001|40P01|57033|90131)/.*|61000/60|" + SqlFailure.SNAPSHOT_CONFLICTS),
    LOCK_TIMEOUT("(40XL1|55P03)/.*|HYT00/50200|HY000/1205|S.*/1222|null/5"),
    /** Oracle and HSQLDB also report a table in this way if the user has no privilege on it. */
    NO_TABLE("(42S0[234]|42P01|42X05|42Y07|42704)/.*|42000/942|42501/-5501|S.*/208|null/1"),
    /** Other products report a missing table or privilege instead. */
    NO_SCHEMA("(3F000|90079)/.*"),
    NO_DATABASE("(90013|90146|XJ004)/.*|S1000/-465"),
    /** SQL Server and Oracle's listener report a wrong name in the same way as a database that is restarting. */
    UNKNOWN_DATABASE("(S.*|08001)/4060|(08...|66000)/125(05|14)"),
    LOGIN_REFUSED("28.../.*|S.*/184(52|56|70|8[678])|72000/10(05|17|45)|.*/2800[01]|08004/(40000|-1060|1251)"),
    DENIED("(4250[0127]|90040|90096)/.*|S.*/(229|262|2760)|42000/(1031|1044|1142)|.*/41900"),
    READ_ONLY("(25006|25502|90097)/.*|S.*/3906|.*/16000|HY000/1290"),
    /**
     * The database cannot run the statement, or the URL is wrong. Oracle's driver also gives the state 22000 to some
     * network errors, which prove neither.
     */
    UNUSABLE("(0A...|22(?!000/1[78]...)...|3[DF]...|42...|54...|90011|90046|90066|90113|90149)/.*" + "|S.*/(102|207)"),
    /** The connection has failed. */
    BROKEN("08.../.*"),
    OTHER(".*");

    public static final String UNUSABLE_STATE = "0A000";
    public static final String BROKEN_STATE = "08006";
    public static final String READ_ONLY_STATE = "25006";
    public static final String ROLLED_BACK_STATE = "40001";

    private static final String SNAPSHOT_CONFLICTS = "HY000/1020|72000/8177|S.*/3960";
    private static final int MAX_CAUSES = 20;

    private final Pattern codes;

    SqlFailure(String codes) {
        this.codes = Pattern.compile(codes, Pattern.DOTALL);
    }

    public static SqlFailure of(SQLException e) {
        String code = code(e);
        // Firebird 3 has no code for a row that was deleted during an update, so it sends the one for free text.
        if (code.equals("HY000/335544382") && String.valueOf(e.getMessage()).contains("cannot update erased record")) {
            return CONFLICT;
        }
        SqlFailure kind = Arrays.stream(values())
                .filter(each -> each.codes.matcher(code).matches())
                .findFirst()
                .orElseThrow();
        boolean broken = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(IOException.class::isInstance)
                || e instanceof SQLNonTransientConnectionException
                || e instanceof SQLRecoverableException;
        return kind == OTHER && broken ? BROKEN : kind;
    }

    /** Returns whether a transaction lost against another one, and may succeed when it is repeated. */
    public static boolean isConflict(SQLException e) {
        return code(e).startsWith("40") || of(e) == CONFLICT;
    }

    /** Returns whether this is a serialization failure without the state 40001, as on MariaDB from 11.6.2. */
    public static boolean isSnapshotConflict(SQLException e) {
        return code(e).matches(SNAPSHOT_CONFLICTS);
    }

    /** Returns whether a table exists already, on Derby, Db2 and Oracle, or after a lost race on SQL Server. */
    public static boolean isExistingTable(SQLException e) {
        return code(e).matches("(X0Y32|42710)/.*|42000/955|S0001/2714");
    }

    /** Returns whether a statement gave up waiting, or was cancelled. */
    public static boolean isTimeout(SQLException e) {
        return e instanceof SQLTimeoutException || of(e) == LOCK_TIMEOUT || code(e).matches("(57014|HY008|HYT00)/.*");
    }

    /** Returns whether the connection may have failed. Otherwise the database has refused the statement. */
    public static boolean isConnectionFailure(SQLException e) {
        // PostgreSQL uses 57P for a shutdown.
        return code(e).matches("null/0|(08|57P).*")
                || e instanceof SQLTransientConnectionException
                || e instanceof SQLNonTransientConnectionException
                || e instanceof SQLRecoverableException
                || isTimeout(e);
    }

    public static String code(SQLException e) {
        return e.getSQLState() + "/" + e.getErrorCode();
    }
}
