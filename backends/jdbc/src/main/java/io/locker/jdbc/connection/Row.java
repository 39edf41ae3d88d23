package io.locker.jdbc.connection;

import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads the current row of a result. */
public interface Row<T> {
    T read(ResultSet row) throws SQLException;
}
