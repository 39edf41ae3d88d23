/**
 * The backend that connects to Locker's own lock server.
 *
 * <p>The client reads the file that {@code tokenFile} names for each new connection. While the client looks for the
 * leader, it has up to two connections to each node. Netty, which the client uses, leaves a thread-local value on each
 * thread that has called Locker, which can keep the classes of a redeployed application in memory.
 *
 * <p>A client has one connection and one thread, and gRPC adds two threads to the process.
 *
 * <h2>A release just before the leader fails</h2>
 *
 * <p>If nobody is waiting for a lock, its release may return before the cluster has recorded it. If the leader fails at
 * that moment, other clients see the lock as held until your client has reconnected. If your client has died too, they
 * wait until its lease ends.
 *
 * <p>During a change of leader, a release can also fail to report that somebody broke the hold within the last 100 ms.
 *
 * <p>You need not handle these two cases. They do not weaken fencing tokens or guards.
 *
 * <h2>Limits</h2>
 *
 * <table>
 * <caption>The limits of a client's connection</caption>
 * <tr><th>What <th>Limit <th>What happens beyond it
 * <tr><td>One message to the server <td>4 MiB <td>The client throws {@code LimitReachedException}
 * <tr><td>One message from the server <td>64 MiB <td>The connection ends
 * <tr><td>Unanswered calls of one client <td>10,000 <td>Further calls wait until the server has answered half of them
 * <tr><td>Data that the server has queued for a client <td>16 MiB <td>The server disconnects the client, which
 *     reconnects and keeps its locks
 * <tr><td>Data that the client has queued for the server <td>64 MiB <td>The client drops the connection
 * <tr><td>Streams on one connection <td>100 <td>Further streams wait
 * </table>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.remote;

import org.jspecify.annotations.NullMarked;
