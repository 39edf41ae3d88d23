package io.locker.jdbc.postgresql;

import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.postgresql.util.ServerErrorMessage;

/** Tests the error messages, and what they claim about the outcome. */
final class PostgresErrorsTest {
    private final PostgresErrors errors = new PostgresErrors("postgresql://db/app");

    private static SQLException said(String state) {
        return new PSQLException(new ServerErrorMessage("SERROR\0C" + state + "\0Mwhat it said\0Wwhere\0\0"));
    }

    private static SQLException broken(Exception why) {
        return new PSQLException("An I/O error occurred.", PSQLState.CONNECTION_FAILURE, why);
    }

    /** A request that was sent. */
    @Nested
    class ARequest {

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "25006", "40001", "40P01", "42883", "42P01", "53100", "53200", "55P03", "57014", "LK001", "LK002",
                    "XX000"
                })
        void aRequestThatTheServerRefusedChangedNothing(String state) {
            assertThat(errors.failed(said(state), true)).isInstanceOf(BackendUnavailableException.class);
            assertThat(errors.failed(said(state), false)).isInstanceOf(BackendUnavailableException.class);
        }

        @ParameterizedTest
        @ValueSource(strings = {"57P01", "57P02", "57P05", "25P03", "08P01"})
        void anErrorThatClosesTheConnectionHasAnUnknownOutcome(String state) {
            assertThat(errors.failed(said(state), true)).isInstanceOf(OutcomeUnknownException.class);
            assertThat(errors.failed(said(state), false)).isInstanceOf(BackendUnavailableException.class);
        }

        @Test
        void aRequestWithoutAResponseHasAnUnknownOutcome() {
            assertThat(errors.failed(broken(new EOFException()), true)).isInstanceOf(OutcomeUnknownException.class);
            assertThat(errors.failed(broken(new EOFException()), false))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("Could not connect to the PostgreSQL server.");
            assertThat(errors.failed(broken(new SocketTimeoutException()), false))
                    .hasMessageStartingWith("The PostgreSQL server did not respond in time.");
        }

        @Test
        void anErrorFollowedByABrokenConnectionHasAnUnknownOutcome() {
            SQLException refused = said("42P01");
            refused.setNextException(broken(new EOFException()));

            assertThat(errors.failed(refused, true)).isInstanceOf(OutcomeUnknownException.class);
        }

        @Test
        void anErrorFromTheDriverHasAnUnknownOutcome() {
            assertThat(errors.failed(new SQLException("a fault of the driver"), true))
                    .isInstanceOf(OutcomeUnknownException.class);
        }

        @Test
        void aMissingPrivilegeIsReportedAsNotPermitted() {
            assertThat(errors.failed(said("42501"), true))
                    .isNot(REFUSED_LOGIN)
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageStartingWith("This user lacks a privilege");
        }

        @Test
        void theMessageNamesTheServerAndTheCode() {
            assertThat(errors.failed(said("53100"), true))
                    .hasMessage("The PostgreSQL server is out of disk space; free some space and try again."
                            + " server=postgresql://db/app code=53100 detail=what it said");
            assertThat(errors.failed(said("0A000"), true))
                    .hasMessage("The request to the PostgreSQL server failed."
                            + " server=postgresql://db/app code=0A000 detail=what it said");
        }
    }

    /** Connecting failed, so nothing was sent. */
    @Nested
    class NoConnection {

        @ParameterizedTest
        @ValueSource(strings = {"28P01", "28000"})
        void aRejectedUserIsReported(String state) {
            assertThat(errors.notConnected(said(state)))
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageStartingWith("The PostgreSQL server denied access;");
        }

        @ParameterizedTest
        @ValueSource(strings = {"3D000", "53300", "57P03"})
        void aRefusalByTheServerIsReported(String state) {
            assertThat(errors.notConnected(said(state)))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("code=" + state);
        }

        @ParameterizedTest
        @ValueSource(strings = {"53300", "57P03", "08001", "25006"})
        void temporaryConnectFailuresAreTransient(String state) {
            assertThat(errors.notConnected(said(state)))
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            failure -> assertThat(failure.mayPass()).isTrue());
        }

        @ParameterizedTest
        @ValueSource(strings = {"3D000", "42P01", "3F000"})
        void otherConnectFailuresArePermanent(String state) {
            assertThat(errors.notConnected(said(state)))
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            failure -> assertThat(failure.mayPass()).isFalse());
        }

        @Test
        void aNetworkFailureIsReported() {
            assertThat(errors.notConnected(broken(new UnknownHostException("db"))))
                    .hasMessageStartingWith("The host name of the PostgreSQL server cannot be resolved.");
            assertThat(errors.notConnected(broken(new ConnectException("refused"))))
                    .hasMessageStartingWith("No PostgreSQL server accepts connections at this address;");
            assertThat(errors.notConnected(broken(new SocketTimeoutException())))
                    .hasMessageStartingWith("The PostgreSQL server did not respond in time.");
        }

        @RepeatedTest(10)
        void aPoolThatCannotReachTheServerIsReported() {
            SQLException why = broken(new ConnectException("refused"));

            assertThat(errors.notConnected(new SQLTransientConnectionException("pool - not available", why)))
                    .hasMessageStartingWith("No PostgreSQL server accepts connections at this address;");
        }

        @Test
        void anExhaustedPoolIsReported() {
            assertThat(errors.notConnected(new SQLTransientConnectionException("pool - Connection is not available")))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("detail=pool - Connection is not available");
        }
    }
}
