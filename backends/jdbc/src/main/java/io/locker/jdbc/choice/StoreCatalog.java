package io.locker.jdbc.choice;

import io.locker.internal.sql.SqlProduct;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the stores of one prefix in the catalog of PostgreSQL or MySQL. A table counts only if it has a column of
 * Locker's, because an application may have a table of the same name.
 *
 * <p>PostgreSQL's native store serves the whole database, whatever a user's search path is. So the portable table
 * counts in any schema.
 *
 * @param qualifier the schema or database before the prefix; empty if there is none
 * @param name the prefix itself. Like the qualifier, it has only letters, digits and underscores
 */
record StoreCatalog(SqlProduct product, String qualifier, String name) {
    /**
     * A table that shows that a store exists.
     *
     * @param name the table's name, as SQL
     * @param onPath whether this client reaches the table without naming a schema
     */
    record Table(StoreKind kind, String name, boolean onPath) {}

    static StoreCatalog of(SqlProduct product, String prefix) {
        int dot = prefix.indexOf('.');
        return new StoreCatalog(product, prefix.substring(0, Math.max(dot, 0)), prefix.substring(dot + 1));
    }

    List<Table> read(Connection connection) throws SQLException {
        List<Table> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery(query(StoreKind.NATIVE) + " union all " + query(StoreKind.PORTABLE))) {
            while (rows.next()) {
                StoreKind kind = rows.getBoolean(1) ? StoreKind.NATIVE : StoreKind.PORTABLE;
                tables.add(
                        product == SqlProduct.POSTGRESQL
                                ? new Table(kind, rows.getString(2), rows.getBoolean(3))
                                : new Table(
                                        kind, (qualifier.isEmpty() ? "" : qualifier + ".") + mysqlTable(kind), true));
            }
        }
        return tables;
    }

    /** Returns a query with a row for each store of a kind. */
    String query(StoreKind kind) {
        boolean isNative = kind == StoreKind.NATIVE;
        if (product == SqlProduct.MYSQL) {
            return "select " + isNative + " from information_schema.columns where table_schema = "
                    + (qualifier.isEmpty() ? "database()" : "'" + qualifier + "'") + " and table_name = '"
                    + mysqlTable(kind) + "' and column_name = '" + (isNative ? "issued" : "item_version") + "'";
        }
        return "select " + isNative
                + ", quote_ident(nspname) || '.' || quote_ident(relname), pg_table_is_visible(t.oid)"
                + " from pg_catalog.pg_class t join pg_catalog.pg_namespace s on s.oid = relnamespace"
                + " join pg_catalog.pg_attribute on attrelid = t.oid where relpersistence <> 't' and "
                + (isNative
                        ? "nspname = '" + name + "' and relname = 'locker_schema' and attname = 'version'"
                        : "relname = '" + name + "_item' and attname = 'item_version'");
    }

    private String mysqlTable(StoreKind kind) {
        return name + (kind == StoreKind.NATIVE ? "_stripe" : "_item");
    }
}
