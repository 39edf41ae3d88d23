/**
 * Locks in MongoDB.
 *
 * <p>The manual's page {@code docs/backends/mongodb.md} says how to set the backend up, and under which conditions it
 * is safe. The rules below are for rare cases.
 *
 * <h2>The address and the collection</h2>
 *
 * <p>If the address names the database {@code admin}, that is the database of the user, and the locks are in the
 * database {@code locker}. Each of the parameters {@code ca}, {@code cert} and {@code key} turns TLS on. Locker skips
 * the compressors {@code snappy} and {@code zstd} if their libraries are missing. It passes the other options of
 * connection strings to the Java driver, which ignores some, such as {@code tlsAllowInvalidCertificates}.
 *
 * <p>If opening fails only after the whole request timeout, check the name in {@code replicaSet}. To make the driver
 * log less, set the logger {@code org.mongodb.driver} to {@code WARN}.
 *
 * <p>If you create the collection yourself, it needs no index, and must not be capped. Locker refuses a view, and a
 * collection with a collation.
 *
 * <h2>Failovers</h2>
 *
 * <p>While there is no primary, a call that does not wait for the lock, such as {@code tryAcquire}, fails after the
 * request timeout.
 *
 * <p>A failover can undo a release, so that the lock looks held again. The former holder then releases it again by
 * itself. If that client has died or closed, the lock stays taken for up to one lease.
 *
 * <p>For 30 s after a primary has frozen or was cut off, each request can take 2 s.
 *
 * <h2>Costs</h2>
 *
 * <p>A client has up to six connections to the primary for requests, two for heartbeats, and two for change streams.
 * Unless you pass your own client, the driver has two more to each member, for monitoring.
 *
 * <table class="striped">
 * <caption>The requests that differ from those of other versioned stores</caption>
 * <tr><th>Action <th>Requests
 * <tr><td>acquiring and releasing a lock with a new name <td>only 2 writes, except on a sharded cluster
 * <tr><td>several threads using different locks at once <td>up to 64 writes share one request, unless other clients
 *     want those locks
 * <tr><td>keeping a session alive <td>12 more a minute, and 1 for each notification from the change stream
 * <tr><td>listing locks on a standalone server <td>2
 * </table>
 *
 * <p>A read costs the server about as much as a write.
 *
 * <p>If the secondaries alone are not a majority, as in a replica set of one member, some reads wait for the primary's
 * next flush of its journal. Each request of a command that lists or inspects locks, such as {@code locker ls}, then
 * takes up to {@code storage.journal.commitIntervalMs} longer, by default 100 ms. On a shard with such a replica set,
 * reading a lock that does not exist has the same delay.
 *
 * <p>If another transaction blocks the document of one lock, the client's concurrent calls for other locks can be
 * delayed by a second, or fail if the server is also very slow.
 *
 * <h2>Sharded clusters</h2>
 *
 * <p>On a sharded cluster, waiters poll, because a router ({@code mongos}) can delay change streams by many seconds. A
 * holder's {@code onContended} callback can therefore come late. If another client keeps a lock and uses it often,
 * getting that lock can take a second.
 *
 * <p>If the rate limiter of MongoDB 8.2 refuses a request, Locker retries it. On a sharded cluster, a refused write may
 * instead fail with an unknown outcome, because the router does not always say that repeating it is safe.
 */
@NullMarked
package io.locker.mongodb;

import org.jspecify.annotations.NullMarked;
