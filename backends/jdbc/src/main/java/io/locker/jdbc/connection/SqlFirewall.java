package io.locker.jdbc.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.sql.SqlFailure;
import java.sql.SQLException;

/** Explains a statement that the SQL firewall in the application's pool has rejected, and has not sent. */
public final class SqlFirewall {
    private SqlFirewall() {}

    public static boolean hasRejected(SQLException e) {
        return SqlFailure.of(e) == SqlFailure.FIREWALL;
    }

    /** Returns the exception for a rejected statement. The fields begin with a space. */
    public static BackendUnavailableException rejection(String fields, SQLException cause) {
        return BackendUnavailableException.lasting(
                "Druid's SQL firewall rejects one of Locker's statements; give Locker the database's address, or a"
                        + " DataSource without the filter \"wall\"." + fields,
                cause);
    }
}
