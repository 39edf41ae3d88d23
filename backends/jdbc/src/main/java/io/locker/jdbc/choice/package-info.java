/**
 * Gives a database one set of locks for each prefix, although PostgreSQL and MySQL can hold two kinds of store.
 *
 * <table>
 * <caption>The store that a client uses</caption>
 * <tr><th>The database has <th>Client with {@code locker.use=data-source}, or another driver's {@code jdbc:} address
 *     <th>Client with {@code postgresql:}, {@code mysql:}, {@code PostgresOptions} or {@code MysqlOptions} <th>Client
 *     that selects the portable store
 * <tr><td>no store <td>native <td>native <td>portable
 * <tr><td>no store, and is CockroachDB, TiDB or YugabyteDB <td>portable <td>refuses <td>portable
 * <tr><td>the native store <td>native <td>native <td>refuses
 * <tr><td>the portable store <td>portable <td>refuses <td>portable
 * <tr><td>both, in one schema <td>refuses <td>refuses <td>refuses
 * </table>
 *
 * <p>If one schema has both the native store and a portable table with rows, stop the clients of one store, and drop
 * its tables. Its attached values are lost. If you use a guard, migrate it, because the remaining store may issue lower
 * tokens. While both stores exist, {@code locker ls} shows the locks of either, with a warning.
 *
 * <h2>Stores in different schemas</h2>
 *
 * <table>
 * <caption>Naming a schema</caption>
 * <tr><th>Store <th>How to name the schema {@code app}
 * <tr><td>portable <td>{@code locker.prefix=app.locker}, or the driver's {@code currentSchema=app}, or H2's
 *     {@code SCHEMA=app}
 * <tr><td>native, on PostgreSQL <td>{@code schema=app} in the address, {@code withSchema("app")} on
 *     {@code PostgresOptions}, or a framework's namespace setting
 * <tr><td>either, on MySQL and MariaDB <td>name the same database
 * </table>
 *
 * <p>If you name no schema, the client logs a warning when it finds a portable table with its prefix in another schema.
 * On PostgreSQL, it also looks for a native store, but only in the schema that is named like its prefix. On MySQL and
 * MariaDB, it does not look into other databases.
 *
 * <p>A client without a named schema also refuses to create a native store if it has found a portable one, or the
 * reverse. To end the warning or the refusal, name the schema in the client. Setting a PostgreSQL role's or database's
 * {@code search_path} is not enough.
 *
 * <p>On PostgreSQL, avoid having a portable table on the search path and a native store in another schema. A client
 * with a {@code jdbc:} address would use the portable table, but a client with {@code locker.use=data-source} would use
 * the native store.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.choice;

import org.jspecify.annotations.NullMarked;
