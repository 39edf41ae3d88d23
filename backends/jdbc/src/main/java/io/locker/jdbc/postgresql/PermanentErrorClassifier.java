package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Distinguishes permanent errors, which an operator must fix, from transient ones such as a server restart. */
final class PermanentErrorClassifier {
    /** The SQLSTATE classes for a missing name or privilege, and for an invalid value or setting. */
    private static final Pattern STATES = Pattern.compile("(0A|22|3D|3F|42|LK).*");

    /** Permanent errors that the driver and poolers report with the SQLSTATE of a broken connection. */
    private static final Pattern MESSAGES = Pattern.compile(
            "no such database|does not support SSL|could not be verified"
                    + "|Could not open SSL|Could not read SSL|certificate file",
            Pattern.CASE_INSENSITIVE);

    /** Refused logins that the driver and poolers report in the same way. */
    private static final Pattern LOGIN_MESSAGES = Pattern.compile(
            "no such user|authentication failed|no password was provided|password is an empty string",
            Pattern.CASE_INSENSITIVE);

    private PermanentErrorClassifier() {}

    /** The exception for a fault that changed nothing. */
    static BackendUnavailableException unavailable(String message, SQLException fault) {
        if (String.valueOf(fault.getSQLState()).startsWith("28")
                || LOGIN_MESSAGES.matcher(String.valueOf(fault.getMessage())).find()) {
            return BackendUnavailableException.refusedLogin(message, fault);
        }
        return lasts(fault)
                ? BackendUnavailableException.lasting(message, fault)
                : new BackendUnavailableException(message, fault);
    }

    private static boolean lasts(SQLException fault) {
        return STATES.matcher(String.valueOf(fault.getSQLState())).matches()
                || MESSAGES.matcher(String.valueOf(fault.getMessage())).find();
    }
}
