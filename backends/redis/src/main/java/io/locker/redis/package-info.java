/**
 * Locks kept in Redis or Valkey.
 *
 * <p>The manual's page {@code docs/backends/redis.md} says how to set the backend up, and under which conditions it is
 * safe. The rules below are for rare cases.
 *
 * <h2>Addresses</h2>
 *
 * <p>In <code>redis://WORD&#64;host</code>, Locker takes {@code WORD} as the password. If you also give a
 * {@code passwordFile} or a password supplier, it takes {@code WORD} as the user.
 *
 * <p>Without the parameter {@code cert}, the client uses {@code javax.net.ssl.keyStore}. The checks of TLS cannot be
 * turned off.
 *
 * <h2>Optional permissions</h2>
 *
 * <p>On a cluster, the user needs {@code asking} while the cluster moves slots. From Redis 7 on, the user also needs
 * {@code spublish}, {@code ssubscribe} and {@code sunsubscribe} there.
 *
 * <p>Without {@code cluster|slots}, the client cannot discover a cluster's nodes, so the address must list every node
 * that can become the primary.
 *
 * <p>Add {@code +config|get} to let the client check the server's persistence. Without it, locks work as usual, but the
 * backend never reports the capability {@code DURABLE}, which says that grants survive a restart.
 *
 * <p>If a service forbids {@code CLIENT SETNAME}, Locker's connections lack their name, {@code locker}. Without
 * {@code WAIT}, the address cannot have the parameter {@code wait}, and without {@code SELECT}, it cannot have a
 * database number. If scripts may not call {@code INFO}, the client notices that its server is a replica only when the
 * server refuses a write, and each heartbeat takes two further requests to check the server's identity. A failover
 * behind the proxy of such a service, as on Redis Cloud, is then noticed only at the next heartbeat.
 *
 * <h2>Failovers</h2>
 *
 * <p>With Sentinels, the client switches about a second after the last Sentinel has stopped naming the old primary.
 * Each Sentinel that does not answer delays the switch by another second. While the client searches for the primary, it
 * may connect to every node.
 *
 * <p>After a failover or a restart, Redis makes no new grant for the longest lease in use. A new, empty Redis grants at
 * once, and a lost connection causes no pause.
 *
 * <p>The pause counts from the start of a restarted server. Redis does not tell when it was promoted, so after a
 * failover the pause counts from the first request of any client. The same goes for a primary that has had replicas,
 * and restarts with its data.
 *
 * <table class="striped">
 * <caption>The pause of grants</caption>
 * <tr><th>During the pause <th>What happens
 * <tr><td>A hold that Redis still has <td>is renewed and released as usual
 * <tr><td>A forgotten hold <td>is lost as soon as its client reconnects, or else at the end of its lease
 * <tr><td>A waiter <td>keeps its place in the queue, if Redis still has it, and otherwise queues again
 * <tr><td>A call that cannot wait so long <td>throws {@code BackendUnavailableException}, which says how long the pause
 *     will last. If a hold is in its way, the lock is busy as usual
 * <tr><td>A job's tick <td>is retried, as in an outage
 * </table>
 *
 * <p>With {@code appendonly yes} and {@code appendfsync everysec}, a power cut loses the last seconds of writes. On a
 * slow disk, a crash of Redis alone can lose two seconds too.
 *
 * <p>Holders keep their locks while a cluster moves Locker's slot to another node, even if the move stops half-way. But
 * some calls must wait until the move ends with {@code CLUSTER SETSLOT ... NODE}, such as acquiring a free lock or
 * taking over from a dead holder. They fail after the request timeout, so finish an interrupted move promptly.
 *
 * <h2>Errors</h2>
 *
 * <p>While the server is not ready, for example because it is loading its data, the client retries until the request
 * timeout. A call throws {@code OutcomeUnknownException} if fewer replicas confirm its write than the parameter
 * {@code wait} demands, or if a missing permission stops one of Locker's scripts half-way.
 *
 * <p>A wrong password, a missing permission or an unknown command fails the call at once. If the credentials come from
 * a file, a supplier or a provider, the client first reads them again and retries, in case they have been rotated.
 *
 * <p>The client closes its connection if one reply exceeds 512 MiB or 4,194,304 array elements.
 */
@NullMarked
package io.locker.redis;

import org.jspecify.annotations.NullMarked;
