/**
 * The backend {@code rabbitmq:}: a log in a RabbitMQ stream, accessed over AMQP 0-9-1.
 *
 * <p>Without a login, the client logs in as {@code guest}, which RabbitMQ accepts only from its own machine. The client
 * logs in with the password even if it has a certificate, and the checks of TLS cannot be turned off. It has one
 * connection, named {@code locker}.
 *
 * <p>A longer lease reduces the traffic of heartbeats, but a lease above 48 s saves nothing more for a client that
 * holds or awaits a lock. Such a client always sends a heartbeat at least every 4 s.
 *
 * <h2>The stream</h2>
 *
 * <p>If the stream already exists with an argument that the table below does not accept, the client refuses to open. A
 * client without the configure permission can neither create nor check the stream, so you must then create it with
 * these arguments yourself.
 *
 * <table>
 * <caption>The arguments of the stream</caption>
 * <tr><th>Argument <th>Value with which Locker creates the stream <th>Values that Locker accepts
 * <tr><td>{@code x-queue-type} <td>{@code stream} <td>only {@code stream}
 * <tr><td>{@code x-max-length-bytes} <td>{@code maxBytes} <td>not set, or at least 100000000
 * <tr><td>{@code x-stream-max-segment-size-bytes} <td>a twentieth of {@code maxBytes}, up to 3 GB <td>at most half of
 *     {@code x-max-length-bytes}
 * <tr><td>{@code x-max-age} <td>not set <td>not set
 * <tr><td>{@code x-initial-cluster-size}, {@code x-queue-leader-locator}, {@code x-stream-filter-size-bytes} <td>not
 *     set <td>any
 * </table>
 *
 * <p>When the stream reaches its size limit, RabbitMQ deletes the oldest messages. Locker needs the newest snapshot,
 * which is a text of all current locks and sessions, and up to 60 MB of later messages. If a snapshot exceeds a third
 * of the size limit, the client reports "The snapshot is too large for this stream to retain", with the snapshot's size
 * in the field {@code characters}. Then set {@code maxBytes} to more than three times that size, and replace the
 * stream.
 *
 * <h2>Errors</h2>
 *
 * <p>While RabbitMQ has a memory or disk alarm, calls fail with "RabbitMQ is blocking publishers". Free memory or disk
 * space on the broker.
 *
 * <p>If a single RabbitMQ 3.10 is killed within about a second of creating its very first stream, it may not serve that
 * stream after its restart. Calls then keep failing with "is down or inaccessible". Stop all clients, and give them
 * another {@code stream}.
 *
 * <p>If a later version of Locker has written to the stream in a new format, clients that cannot read it fail. Upgrade
 * those clients. To go back instead, stop all clients and delete the stream.
 *
 * <p>A new client must first read the newest snapshot and the later messages. If that takes longer than the request
 * timeout, its first {@code tryAcquire} or {@code inspect()} fails. Call it again: the client continues reading where
 * it stopped.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.rabbitmq;

import org.jspecify.annotations.NullMarked;
