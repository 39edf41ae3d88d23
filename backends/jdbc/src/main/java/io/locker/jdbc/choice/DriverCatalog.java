package io.locker.jdbc.choice;

import io.locker.jdbc.choice.StoreCatalog.Table;
import io.locker.jdbc.connection.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Finds the portable tables of one name in all schemas, through the metadata of any driver.
 *
 * @param qualifier the schema that the client's prefix names; empty if it names none
 * @param table the name in lower case, without a schema
 */
record DriverCatalog(Connection connection, String qualifier, String table) {

    /** Returns no tables if the database has no schemas, or hides its catalog from this user. */
    List<Table> read() throws SQLException {
        try {
            String name = stored(table);
            List<String> schemas = new ArrayList<>();
            for (String schema : schemasWith(name)) {
                if (hasVersionColumn(schema, name)) {
                    schemas.add(schema);
                }
            }
            String own = ownSchema(schemas);
            return schemas.stream()
                    .map(schema ->
                            new Table(StoreKind.PORTABLE, schema + "." + name, schema.equalsIgnoreCase(own), false))
                    .toList();
        } catch (SQLException e) {
            StoreCatalog.requireRejection(e);
            return List.of();
        }
    }

    private String stored(String identifier) throws SQLException {
        return connection.getMetaData().storesUpperCaseIdentifiers() ? identifier.toUpperCase(Locale.ROOT) : identifier;
    }

    /** An underscore in a pattern matches any character, so the names are compared again. */
    private List<String> schemasWith(String name) throws SQLException {
        List<String> schemas = new ArrayList<>();
        try (ResultSet rows =
                connection.getMetaData().getTables(connection.getCatalog(), null, name, new String[] {"TABLE"})) {
            while (rows.next()) {
                String schema = rows.getString("TABLE_SCHEM");
                if (schema != null && name.equalsIgnoreCase(rows.getString("TABLE_NAME"))) {
                    schemas.add(schema);
                }
            }
        }
        return schemas;
    }

    private boolean hasVersionColumn(String schema, String name) throws SQLException {
        try (ResultSet rows =
                connection.getMetaData().getColumns(connection.getCatalog(), schema, name, stored("item_version"))) {
            while (rows.next()) {
                if (schema.equals(rows.getString("TABLE_SCHEM"))
                        && name.equalsIgnoreCase(rows.getString("TABLE_NAME"))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** A synonym, or SQL Server's fallback to {@code dbo}, can lead a client to the only table in another schema. */
    private @Nullable String ownSchema(List<String> schemas) throws SQLException {
        if (!qualifier.isEmpty() || schemas.isEmpty()) {
            return qualifier;
        }
        return schemas.size() == 1 && isReachable() ? schemas.getFirst() : connection.getSchema();
    }

    private boolean isReachable() throws SQLException {
        try {
            return Connections.queryText(connection, "select 1 from " + table + " where 1 = 0")
                    .isEmpty();
        } catch (SQLException e) {
            StoreCatalog.requireRejection(e);
            return false;
        }
    }
}
