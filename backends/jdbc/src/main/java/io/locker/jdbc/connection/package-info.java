/**
 * Connection handling that the SQL backends share.
 *
 * <p>On PostgreSQL and MySQL, the writes of concurrent threads share a commit. When a dead client's lease has run out,
 * the other clients clean up its session within about 10 s.
 *
 * <h2>An application's data source</h2>
 *
 * <p>With HikariCP, also behind a wrapper that implements {@code unwrap}, Locker opens its own connections outside the
 * pool. It uses the pool's driver, current credentials and {@code connectionInitSql}. If Locker cannot connect outside
 * the pool at its start, it reserves connections of the pool instead.
 *
 * <p>If the pool has too few free connections when Locker starts, Locker logs a warning, and reserves fewer than it
 * needs, because it never takes the pool's last free one. Heartbeats may then have to wait for a connection, and a
 * holder whose heartbeats are late can lose its locks.
 *
 * <p>While the pool is exhausted, Locker cannot replace a reserved connection that breaks.
 *
 * <p>The pool may use any autocommit mode and isolation level, but Locker refuses a connection with an open
 * transaction. Locker never joins your JTA transaction.
 *
 * <h2>Errors</h2>
 *
 * <table>
 * <caption>Failures on PostgreSQL and MySQL</caption>
 * <tr><th>Failure <th>What the client does
 * <tr><td>A connection breaks <td>If the request is safe to repeat, such as a read, the client repeats it once.
 *     Otherwise the request's outcome is unknown
 * <tr><td>The server cancels a request before its commit, as for {@code statement_timeout} <td>The request fails, and
 *     has changed nothing
 * <tr><td>The server denies a request on an old connection, as after a change of credentials <td>The client retries
 *     once on a new connection, with the current credentials
 * <tr><td>Logins fail <td>The client tries to log in once a second. A call waits for the next attempt, and fails if
 *     that attempt does
 * <tr><td>A request times out <td>The client closes the connection, and later ends it at the server too, where the
 *     request may still be running
 * </table>
 *
 * <p>A connection whose request has timed out counts against the parameter {@code connections} until the server has
 * ended it. So if the server hangs, further requests fail until it recovers. To end such connections, the client
 * briefly opens up to two beyond its usual maximum.
 *
 * <p>If Locker's tables are missing, and a running client sees no sign of a restore for 10 s, it installs the tables
 * itself, provided that its user may create them.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.connection;

import org.jspecify.annotations.NullMarked;
