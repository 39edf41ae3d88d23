package io.locker.jdbc.choice;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.product.PostgresSafeguards;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the stores of one prefix in all schemas of a database. A table counts only if it has a column of Locker's,
 * because an application may have a table of the same name. On MySQL a schema is a database, which every client names,
 * so only that one is searched.
 *
 * @param qualifier the schema or database before the prefix; empty if there is none
 * @param name the prefix itself. Like the qualifier, it has only letters, digits and underscores
 * @param toldSchema whether the client's settings name its schema, rather than the defaults of its login
 */
record StoreCatalog(SqlProduct product, String qualifier, String name, boolean toldSchema) {
    /** Has a row if the connection has set its own search path, as {@code currentSchema} does. */
    private static final String OWN_SEARCH_PATH =
            "select 1 from pg_catalog.pg_settings where name = 'search_path' and source in ('client', 'session')";

    /**
     * A table that shows that a store exists.
     *
     * @param name the table's name with its schema; valid SQL on PostgreSQL and MySQL
     * @param reached whether this client uses the table if it opens that kind of store
     * @param sharesSchema whether this client would create the other kind of store in the table's schema
     */
    record Table(StoreKind kind, String name, boolean reached, boolean sharesSchema) {}

    static StoreCatalog of(Connection connection, SqlProduct product, StoreName store) throws SQLException {
        String prefix = store.prefix();
        int dot = prefix.indexOf('.');
        boolean told = dot > 0 || store.namesSchema() || setsSchema(connection, product);
        return new StoreCatalog(product, prefix.substring(0, Math.max(dot, 0)), prefix.substring(dot + 1), told);
    }

    private static boolean setsSchema(Connection connection, SqlProduct product) throws SQLException {
        try {
            return product == SqlProduct.POSTGRESQL
                    ? !Connections.queryText(connection, OWN_SEARCH_PATH).isEmpty()
                    : StoreName.setsSchema(
                            String.valueOf(connection.getMetaData().getURL()));
        } catch (SQLException e) {
            requireRejection(e);
            return false;
        }
    }

    /** Returns if the server, or an SQL firewall in the pool, has rejected a statement. */
    static void requireRejection(SQLException e) throws SQLException {
        if (Connections.isBroken(e) || SqlFailure.isTimeout(e)) {
            throw e;
        }
    }

    List<Table> read(Connection connection) throws SQLException {
        if (!StoreSurvey.hasNativeStore(product)) {
            return new DriverCatalog(connection, qualifier, name + "_item").read();
        }
        List<Table> tables = new ArrayList<>();
        String both = atPrimary(query(StoreKind.NATIVE) + " union all " + query(StoreKind.PORTABLE));
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(both)) {
            while (rows.next()) {
                StoreKind kind = rows.getBoolean(1) ? StoreKind.NATIVE : StoreKind.PORTABLE;
                tables.add(
                        product == SqlProduct.POSTGRESQL
                                ? new Table(kind, rows.getString(2), rows.getBoolean(3), rows.getBoolean(4))
                                : new Table(kind, qualified(mysqlTable(kind)), true, true));
            }
        }
        return tables;
    }

    String atPrimary(String query) {
        return product == SqlProduct.POSTGRESQL ? PostgresSafeguards.AT_PRIMARY + query : query;
    }

    /** Returns whether a store of the other kind keeps this client from creating its own. */
    boolean isObstacle(Table other) {
        return !toldSchema || other.sharesSchema() || (other.kind() == StoreKind.PORTABLE && other.reached());
    }

    /** Returns a query with a row for each store of a kind that {@linkplain #isObstacle is an obstacle}. */
    String obstacles(StoreKind kind) {
        if (!toldSchema || product != SqlProduct.POSTGRESQL) {
            return query(kind);
        }
        return query(kind) + " and (" + sharesSchema(kind) + (kind == StoreKind.PORTABLE ? " or " + reached() : "")
                + ")";
    }

    /** Returns a query with a row for each store of a kind. Another schema's view is no store of its own. */
    private String query(StoreKind kind) {
        boolean isNative = kind == StoreKind.NATIVE;
        if (product == SqlProduct.MYSQL) {
            return "select " + isNative + " from information_schema.columns where table_schema = "
                    + (qualifier.isEmpty() ? "database()" : "'" + qualifier + "'") + " and table_name = '"
                    + mysqlTable(kind) + "' and column_name = '" + (isNative ? "issued" : "item_version") + "'";
        }
        return "select " + isNative + ", quote_ident(nspname) || '.' || quote_ident(relname), "
                + (isNative ? "true" : reached()) + ", " + sharesSchema(kind)
                + " from pg_catalog.pg_class t join pg_catalog.pg_namespace s on s.oid = relnamespace"
                + " join pg_catalog.pg_attribute on attrelid = t.oid where relpersistence <> 't' and "
                + (isNative
                        ? "nspname = '" + name + "' and relname = 'locker_schema' and attname = 'version'"
                        : "relname = '" + name + "_item' and attname = 'item_version' and (relkind <> 'v' or "
                                + reached() + ")");
    }

    /** Returns the condition for {@link Table#reached} of a portable table on PostgreSQL. */
    private String reached() {
        return qualifier.isEmpty() ? "pg_table_is_visible(t.oid)" : "nspname = lower('" + qualifier + "')";
    }

    /** Returns the condition for {@link Table#sharesSchema} on PostgreSQL. */
    private String sharesSchema(StoreKind kind) {
        if (kind == StoreKind.PORTABLE) {
            return "nspname = '" + name + "'";
        }
        return qualifier.isEmpty() ? "nspname = current_schema()" : reached();
    }

    private String qualified(String table) {
        return qualifier.isEmpty() ? table : qualifier + "." + table;
    }

    private String mysqlTable(StoreKind kind) {
        return name + (kind == StoreKind.NATIVE ? "_stripe" : "_item");
    }
}
