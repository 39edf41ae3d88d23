package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The database-specific and driver-specific operations that Locker needs to use an application's data source. */
public interface Dialect {

    /** Returns a query for a single string that identifies the user, the database and the server. */
    String identityQuery();

    /** Returns whether a connection from the source is unpooled. */
    boolean isUnpooled(DataSource source, Connection connection);

    /** Returns false only if the connection certainly has no open transaction. */
    boolean mayBeInTransaction(Connection connection) throws SQLException;
}
