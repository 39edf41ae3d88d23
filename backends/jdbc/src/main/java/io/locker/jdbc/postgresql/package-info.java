/**
 * Locks kept in a PostgreSQL database.
 *
 * <p>The manual's page {@code docs/backends/postgresql.md} says how to set the backend up, and under which conditions
 * it is safe. The rules below are for rare cases.
 *
 * <h2>The address</h2>
 *
 * <p>The host defaults to {@code localhost}, and the user to the login name. The client uses only a primary, whatever
 * the driver's {@code loadBalanceHosts} or {@code targetServerType=preferPrimary} says. If the address sets
 * {@code socketTimeout} or {@code loginTimeout} above Locker's request timeout, the request timeout still applies.
 *
 * <p>An address that was written for {@code psql} works, unless it names a Unix socket. Each of the parameters
 * {@code ca}, {@code cert} and {@code key} implies {@code sslmode=verify-full}. With an {@code sslrootcert} file that
 * exists, {@code sslmode=require} means {@code verify-ca}. {@code sslrootcert=system} means {@code verify-full}, with
 * Java's trust store. If nothing else chooses the TLS mode, {@code ssl=true} means {@code verify-full}, and
 * {@code ssl=1} means {@code require}.
 *
 * <p>Behind a transaction pooler, the client finds out with a test at its start that it gets no notifications. The
 * parameter {@code listen=false} saves the time of that test.
 *
 * <p>A client that uses several lease durations may open one more connection for each further duration.
 *
 * <h2>Synchronous standbys</h2>
 *
 * <p>If {@code synchronous_standby_names} is set, Locker's writes and some of its reads wait for the standbys. If
 * somebody cancels a waiting write, as with {@code pg_cancel_backend}, Locker's call throws
 * {@code OutcomeUnknownException}.
 *
 * <p>While a synchronous standby is down, commits hang at the server. When such a request times out, the client
 * normally ends it at the server too. It does not if any of Locker's clients in the database works without
 * notifications, because of {@code listen=false} or a transaction pooler. Each hanging commit then occupies one of the
 * client's {@code connections} until you bring the standby back.
 *
 * <p>With synchronous standbys, Locker's reads emit empty logical messages with the prefix {@code locker}, so leave
 * {@code pg_logical_emit_message} executable for Locker's user. To skip the messages in wal2json, set
 * {@code filter-msg-prefixes} to {@code locker}. With {@code pgoutput}, leave the option {@code messages} off.
 *
 * <h2>Errors</h2>
 *
 * <table class="striped">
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
 *
 * <h2>What the server must allow</h2>
 *
 * <p>Locker uses PL/pgSQL, a sequence, transaction-level advisory locks, {@code set_config}, {@code pg_is_in_recovery}
 * and {@code pg_postmaster_start_time}. By default, PostgreSQL lets every user use all of these. On a service that
 * refuses {@code LISTEN}, waiters poll.
 *
 * <p>When a request times out, the client looks it up in {@code pg_stat_activity}, and ends it at the server. So leave
 * {@code track_activities} on, or such requests keep running.
 *
 * <p>If PostgreSQL's notification queue is full, waiters poll.
 *
 * <h2>Stored data</h2>
 *
 * <p>The tables are {@code locker_lock}, {@code locker_inbox}, {@code locker_session}, {@code locker_epoch} and
 * {@code locker_schema}. The sequence {@code locker_revision} numbers the writes, and the sequence
 * {@code locker_wake_key} holds the key that signs wake-ups.
 *
 * <p>A token is about 1,024 times the revision of a write. The revision is the epoch times 2<sup>42</sup>, plus a
 * number from {@code locker_revision}. The epoch is the sum of the columns {@code base} and {@code timeline} in
 * {@code locker_epoch}. It rises when you promote a standby, or copy Locker's tables to another cluster.
 *
 * <p>A held lock takes a few hundred bytes, and a waiter about a hundred. A crash may undo a release, which only delays
 * the next holder.
 *
 * <p>The epoch can rise to 2,047, and each epoch allows 2<sup>42</sup> writes. If {@code locker_revision} runs out,
 * writes fail. To continue, add one to {@code base} in {@code locker_epoch}, and then run {@code alter sequence
 * locker.locker_revision restart}.
 *
 * <h2>The tokens of a new store</h2>
 *
 * <p>When a client finds Locker's tables missing or empty, as after a move of the database, it must choose a first
 * epoch.
 *
 * <table class="striped">
 * <caption>The first epoch</caption>
 * <tr><th>The client finds <th>First epoch <th>Can tokens fall below the old ones?
 * <tr><td>no schema of that name <td>1 <td>Yes. Raise the epoch by hand
 * <tr><td>the schema, but Locker's tables are missing or have no rows <td>257 plus the weeks since the start of 2026
 *     <td>Only if the old tables had passed that epoch, as after you raised it by hand. In that case, raise it again
 * <tr><td>either of these, and tokens in the guard's table {@code locker_guard} <td>as in the second row, but above
 *     every token in {@code locker_guard} <td>Not below the tokens in {@code locker_guard}
 * </table>
 *
 * <p>Locker takes {@code locker_guard} into account only if that table is on the client's search path, and the client
 * may read it.
 *
 * <p>If another schema of the database already has Locker's tables, a new schema starts at epoch 1 despite the tokens
 * in {@code locker_guard}. This protects you from a mistyped {@code schema} parameter: the guard refuses the mistaken
 * client, whose tokens are low, and goes on accepting the others.
 */
@NullMarked
package io.locker.jdbc.postgresql;

import org.jspecify.annotations.NullMarked;
