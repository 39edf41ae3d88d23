/**
 * The backend for any SQL database: one table, portable statements, and the application's JDBC driver.
 *
 * <p>The manual's page {@code docs/backends/jdbc.md} says how to set the backend up, and under which conditions it is
 * safe. The rules below are for rare cases.
 *
 * <h2>Drivers</h2>
 *
 * <p>For PostgreSQL, MySQL, MariaDB and SQLite, use a {@code postgresql:}, {@code mysql:} or {@code file:} address.
 * Locker refuses their drivers' URLs, except that {@code jdbc:mysql://} and {@code jdbc:mariadb://} mean
 * {@code mysql://}.
 *
 * <p>Unless the URL sets it, Locker sets the driver's timeout to Locker's request timeout plus a second. That setting
 * is {@code NETWORK_TIMEOUT} on H2, {@code oracle.jdbc.ReadTimeout} on Oracle, and {@code loginTimeout} on SQL Server
 * and Db2.
 *
 * <p>Commands that only inspect locks, such as {@code locker ls}, never create an embedded database.
 *
 * <p>You can use PostgreSQL or MySQL through a wrapping driver, as in {@code jdbc:p6spy:postgresql:}, or through
 * another vendor's driver. On PostgreSQL, prefer a driver that wraps pgjdbc, the standard driver. Without pgjdbc,
 * waiters poll, and the client does not notice if somebody cancels its wait for a synchronous standby, as with
 * {@code pg_cancel_backend}. It would then rely on a grant that a failover can lose, so never cancel Locker's
 * statements there.
 *
 * <p>With pgjdbc, the backend works behind Pgpool-II, and behind PgBouncer in transaction mode. If you use another
 * vendor's driver with PgBouncer, turn off its named prepared statements in the URL.
 *
 * <p>On MySQL and MariaDB, make your proxy send {@code select ... for update} to the primary.
 *
 * <p>On SQL Server, leave the server's {@code NOCOUNT} and the driver's {@code xopenStates} off. With {@code NOCOUNT},
 * Locker's writes fail, because it cannot see whether they changed a row. With {@code xopenStates}, it cannot tell most
 * errors apart.
 *
 * <h2>Native and portable stores</h2>
 *
 * <p>PostgreSQL, MySQL and MariaDB can keep locks in two ways. The <i>native store</i> is that of the backends
 * {@code postgresql:} and {@code mysql:}, and the <i>portable store</i> is the table of this backend. So that a
 * database has one set of locks for each prefix, a client uses the store that is already there, or refuses to open.
 *
 * <table class="striped">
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
 * <h3>Stores in different schemas</h3>
 *
 * <table class="striped">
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
 *
 * <h2>Durability</h2>
 *
 * <p>On H2, and on a database that delays its commits, the backend does not report the capability {@code DURABLE},
 * which says that grants survive a restart. On Oracle, Locker reads {@code COMMIT_WAIT} from {@code v$parameter}. If
 * your user may not read that view, the backend reports {@code DURABLE} unchecked, so make sure yourself that
 * {@code COMMIT_WAIT} is not {@code NOWAIT}.
 *
 * <p>{@code Locker.suspend()} leaves the connections to a database in memory open, so that the database survives.
 *
 * <h2>The table</h2>
 *
 * <p>The table has one row for each key, with the binary columns {@code item_key}, {@code item_version} and
 * {@code item_value}. {@code locker schema --jdbc DATABASE} shows the column types for each database. A client refuses
 * a table that has text columns, or that lacks the primary key.
 *
 * <p>If Locker's table disappears, a running client assumes that a restore is in progress, and leaves it to the restore
 * to create the table. When no table of the schema has been created or dropped for 10 s, the client creates the table
 * itself.
 *
 * <p>A heartbeat takes a second statement, which reads the server's time. A call that has timed out occupies its
 * connection until the driver returns.
 *
 * <p>On an H2 server, if another transaction blocks the row of one lock, calls for that lock fail. If the server is
 * also very slow, concurrent calls for other locks can fail too, because they share a statement.
 *
 * <p>Each request is one statement in autocommit mode. A client opens up to four connections for requests by default,
 * and three more for heartbeats.
 */
@NullMarked
package io.locker.jdbc.portable;

import org.jspecify.annotations.NullMarked;
