package io.locker.guards.jdbc;

import java.sql.SQLException;

/** The guard's table lacks its floor row, so a stale token cannot be told from a valid one. Not public API. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class MissingFloorException extends SQLException {
    private static final long serialVersionUID = 1;

    MissingFloorException(String table) {
        super("The guard's table has no floor row; call createTable or run its script. table=" + table);
    }
}
