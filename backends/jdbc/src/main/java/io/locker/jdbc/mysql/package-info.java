/**
 * Locks kept in a MySQL or MariaDB database.
 *
 * <p>The manual's page {@code docs/backends/mysql.md} says how to set the backend up, and under which conditions it is
 * safe. The rules below are for rare cases.
 *
 * <h2>The address and the server</h2>
 *
 * <p>Each of the parameters {@code ca}, {@code cert} and {@code key} implies {@code sslMode=VERIFY_IDENTITY}. Unlike in
 * Connector/J, {@code useSSL=true} demands TLS.
 *
 * <p>With {@code VERIFY_IDENTITY}, the driver follows the server's variable {@code redirect_url} to another host. If
 * clients must connect only to the hosts in your address, leave that variable empty.
 *
 * <p>MySQL lets an administrator write in spite of {@code read_only}, but Locker checks {@code read_only} and
 * {@code innodb_read_only} itself, and grants no lock there with any login. It checks at the start of each request, so
 * a request that is running when you turn {@code read_only} on can still commit.
 *
 * <p>A waiting client may call the procedure {@code locker_wait}, which deliberately lasts up to about 50 ms. To keep
 * those calls out of the slow query log, set {@code long_query_time} well above 50 ms.
 *
 * <h2>Errors</h2>
 *
 * <p>A client reacts to broken connections, failed logins and timeouts {@linkplain io.locker.jdbc.postgresql as on
 * PostgreSQL}.
 *
 * <h2>Stored data</h2>
 *
 * <p>The tables are {@code locker_lock}, {@code locker_inbox}, {@code locker_session}, {@code locker_wake},
 * {@code locker_stripe} and {@code locker_schema}. They store text as UTF-8 bytes, so your collation does not affect
 * the names of locks. Up to 256 rows of counters stay in {@code locker_stripe} even when no lock is in use.
 *
 * <p>Three rows belong to no lock: the row with the id -1 in {@code locker_stripe}, and the rows with an empty name in
 * {@code locker_lock} and {@code locker_wake}. Do not delete them, because they tell clients that a restore has
 * finished loading these tables.
 *
 * <p>After a restore, running clients continue 2 s after Locker's tables and procedures are back.
 */
@NullMarked
package io.locker.jdbc.mysql;

import org.jspecify.annotations.NullMarked;
