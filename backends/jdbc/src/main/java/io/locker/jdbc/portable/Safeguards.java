package io.locker.jdbc.portable;

import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.ProductName;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.connection.StatementCache;
import io.locker.jdbc.connection.StatementCache.Execution;
import io.locker.jdbc.product.ServerQueries;
import io.locker.spi.VersionedStore.Item;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Sends the portable store's statements in the form that is safe on one database product. The default methods send them
 * as they are. Implementations are thread-safe.
 */
interface Safeguards {
    /** For a product of which Locker knows only standard SQL. */
    Safeguards NONE = new Safeguards() {};

    static Safeguards of(Connection connection, SqlProduct product) throws SQLException {
        if (!StoreSurvey.hasNativeStore(product)
                || ProductName.lookalike(connection, product).isPresent()) {
            return NONE;
        }
        return product == SqlProduct.POSTGRESQL ? PortablePostgres.of(connection) : new PortableMysql();
    }

    /** Throws if the server is of a kind that cannot keep locks. */
    default void requireSupported(ServerQueries queries) {}

    /** Runs a query so that a proxy sends it to the primary. */
    default <T> T atPrimary(StatementCache statements, SqlStatement query, Execution<T> execution) throws SQLException {
        return query.run(statements, execution);
    }

    /** Returns the rows of a query in any order, and fails if a replica has answered. No first column may be null. */
    default <T> List<T> select(StatementCache statements, SqlStatement query, Row<T> reader) throws SQLException {
        return query.run(statements, statement -> SqlStatement.rows(statement, reader));
    }

    /** Selects the item of one key, in a version that is as safe as a write of this client would be. */
    default List<Item> get(StatementCache statements, SqlStatement query, String key) throws SQLException {
        return select(statements, query, ItemTable::item);
    }

    /** Runs a write, and returns the number of changed rows. */
    default int change(StatementCache statements, SqlStatement write) throws SQLException {
        return write.run(statements, PreparedStatement::executeUpdate);
    }

    /** Records a version whose commit the server has confirmed. */
    default void confirmed(String key, String version) {}
}
