package io.locker.guards.jdbc;

import io.locker.internal.sql.Publications;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;

/** Warns if a guard's new table joins {@link Publications}. A table that exists causes no warning at each start. */
final class PublicationWarning {
    private PublicationWarning() {}

    /** Looks at the catalog before the given definition of a table is run. */
    static void beforeCreating(Statements statements, String table, String definition) throws SQLException {
        if (statements.product() == SqlProduct.POSTGRESQL) {
            Publications.ofNewTable(table, definition).warn(query -> statements.query(2, query));
        }
    }
}
