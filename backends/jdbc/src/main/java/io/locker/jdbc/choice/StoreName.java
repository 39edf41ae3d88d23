package io.locker.jdbc.choice;

import java.util.regex.Pattern;

/**
 * What a client's settings say about the place of its store.
 *
 * @param prefix the prefix of the tables, optionally after a schema and a dot; for PostgreSQL's native store, its
 *     schema
 * @param namesSchema whether a setting other than such a qualified prefix names the schema
 */
public record StoreName(String prefix, boolean namesSchema) {
    private static final Pattern SCHEMA_PROPERTY = Pattern.compile("(?i)[?&;:]currentSchema=|;schema=");

    /** Returns whether a driver's URL sets the default schema, as that of H2 or Db2 can. */
    public static boolean setsSchema(String url) {
        return SCHEMA_PROPERTY.matcher(url).find();
    }
}
