package io.locker.jdbc.connection;

import io.locker.internal.credentials.PasswordSource;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Adds what is suspicious about a password file to a driver's report of a refused login. */
public final class LoginHints {
    private static final String INVALID_AUTHORIZATION = "28";

    private LoginHints() {}

    /**
     * Returns a failure with the hint in its message.
     *
     * @param password the source of the password; null for none
     * @return the failure itself if it is not a refused login, or if there is no hint
     */
    public static SQLException addTo(SQLException failure, @Nullable PasswordSource password) {
        return append(failure, password == null ? "" : password.hint());
    }

    /** Returns a refused login with a hint in its message; any other failure, or any with an empty hint, as it is. */
    public static SQLException append(SQLException failure, String hint) {
        return hint.isEmpty() || !String.valueOf(failure.getSQLState()).startsWith(INVALID_AUTHORIZATION)
                ? failure
                : new SQLException(failure.getMessage() + hint, failure.getSQLState(), failure.getErrorCode());
    }
}
