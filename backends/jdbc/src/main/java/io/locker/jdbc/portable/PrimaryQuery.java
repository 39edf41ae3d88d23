package io.locker.jdbc.portable;

import io.locker.internal.sql.SqlFailure;
import io.locker.jdbc.connection.Row;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a query on PostgreSQL or MySQL also return whether a replica has run it. A second statement could reach another
 * server, and an empty result needs the check too, so the query is joined to a row that always exists.
 *
 * <p>Detecting a replica is not enough, because the client would then keep failing behind a proxy that sends reads to
 * replicas. So the statements also ask the proxy for the primary. On PostgreSQL, they begin with the comment that
 * Pgpool-II defines for that purpose. MySQL's proxies have no common comment. There, once a replica has answered, the
 * client adds {@code for update} to its queries, which proxies send to the primary.
 */
final class PrimaryQuery {

    private PrimaryQuery() {}

    /** Adds columns to a query. The last of them is true on a replica. */
    static SqlStatement of(SqlStatement query, String columns) {
        String limit = query.maxRows() == 0 ? "" : " limit " + query.maxRows();
        return query.withText("select q.*, " + columns + " as is_replica from (select 1 as one) d left join ("
                + query.text() + limit + ") q on d.one = 1");
    }

    /** Returns the rows of the original query. */
    static <T> List<T> rows(PreparedStatement query, Row<T> reader) throws SQLException {
        List<T> result = new ArrayList<>();
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                if (rows.getBoolean("is_replica")) {
                    throw new SQLException(
                            "A replica answered, whose data may be stale; connect to the primary, or let the proxy"
                                    + " send all of Locker's statements there.",
                            SqlFailure.READ_ONLY_STATE);
                }
                if (rows.getObject(1) != null) {
                    result.add(reader.read(rows));
                }
            }
        }
        return result;
    }
}
