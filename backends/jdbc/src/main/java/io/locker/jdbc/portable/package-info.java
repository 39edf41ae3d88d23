/**
 * The backend for any SQL database: one table, portable statements, and the application's JDBC driver.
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
 */
@NullMarked
package io.locker.jdbc.portable;

import org.jspecify.annotations.NullMarked;
