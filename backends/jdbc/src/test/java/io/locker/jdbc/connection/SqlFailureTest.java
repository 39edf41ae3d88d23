package io.locker.jdbc.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.sql.SqlFailure;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The errors of the databases that no test can start: SQL Server, Oracle and Db2, in this order. */
final class SqlFailureTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            23000, 2627, DUPLICATE_KEY
            23000, 515, OTHER_CONSTRAINT
            23000, 547, OTHER_CONSTRAINT
            40001, 1205, CONFLICT
            S0002, 208, NO_TABLE
            S0001, 18456, LOGIN_REFUSED
            S0005, 229, DENIED
            S0002, 3960, CONFLICT
            S0001, 18487, LOGIN_REFUSED
            S0001, 2760, DENIED
            42000, 2627, DUPLICATE_KEY
            42000, 515, OTHER_CONSTRAINT
            42000, 1205, CONFLICT
            42000, 229, DENIED
            08001, 18456, LOGIN_REFUSED
            23000, 1, DUPLICATE_KEY
            23000, 1400, OTHER_CONSTRAINT
            23000, 2290, OTHER_CONSTRAINT
            61000, 60, CONFLICT
            42000, 942, NO_TABLE
            72000, 1017, LOGIN_REFUSED
            42000, 1031, DENIED
            99999, 41900, DENIED
            72000, 1045, LOGIN_REFUSED
            22000, 17868, OTHER
            23505, -803, DUPLICATE_KEY
            40001, -911, CONFLICT
            42704, -204, NO_TABLE
            28000, -4214, LOGIN_REFUSED
            42501, -551, DENIED
            08004, -1060, LOGIN_REFUSED
            08004, 1251, LOGIN_REFUSED
            22001, -302, UNUSABLE
            """)
    void eachErrorIsRecognized(String state, int code, SqlFailure kind) {
        assertThat(SqlFailure.of(new SQLException("", state, code))).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "HY008, 0",
        "08S01, 0",
        "72000, 1013",
        "08006, 17002",
        "22000, 17824",
        "40003, -1224",
        "57014, -952",
        ", 0"
    })
    void aCancelledOrCutOffWriteHasAnUnknownOutcome(String state, int code) {
        assertThat(new SqlErrors("test", "").failed(new SQLException("", state, code), true))
                .isInstanceOf(OutcomeUnknownException.class);
    }

    @ParameterizedTest
    @CsvSource({"cannot update erased record, CONFLICT", "another text, OTHER"})
    void firebirdReportsAConcurrentDeletionOnlyByItsText(String text, SqlFailure kind) {
        assertThat(SqlFailure.of(new SQLException(text, "HY000", 335544382))).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"S0001, 4060", "08006, 12514", "66000, 12514", "66000, 12505"})
    void anUnknownDatabaseIsAnOutageOnlyIfItWasKnown(String state, int code) {
        SqlErrors errors = new SqlErrors("test", "");
        SQLException unknown = new SQLException("", state, code);

        assertThat(((BackendUnavailableException) errors.notConnected(unknown)).mayPass())
                .isFalse();
        assertThat(((BackendUnavailableException) errors.notReconnected(unknown)).mayPass())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "of",
                "code",
                "isConflict",
                "isSnapshotConflict",
                "isExistingTable",
                "isTimeout",
                "isConnectionFailure"
            })
    void releasedJarsFindTheMethodsThatTheyCall(String method) throws Exception {
        assertThat(SqlFailure.class.getMethod(method, SQLException.class).invoke(null, new SQLException()))
                .isNotNull();
    }
}
