/**
 * Locks kept in Kafka. Each partition of one topic is a log of requests, and a second topic holds the snapshots.
 *
 * <p>The manual's page {@code docs/backends/kafka.md} says how to set the backend up, and under which conditions it is
 * safe. The rules below are for rare cases.
 *
 * <h2>Settings</h2>
 *
 * <p>Each of the parameters {@code ca}, {@code cert} and {@code key} turns TLS on. Changes to the file that
 * {@code config} names apply to the producers and consumers that Locker creates afterwards. Kafka's defaults apply,
 * except {@code client.id=locker} and {@code socket.connection.setup.timeout.ms=1000}.
 *
 * <p>A client has one producer and one admin client. You cannot override {@code acks=all},
 * {@code enable.idempotence=true} and {@code linger.ms=0}. Kafka's timeouts follow Locker's request timeout.
 *
 * <table class="striped">
 * <caption>The settings that both topics need</caption>
 * <tr><th>Setting <th>Required value <th>What would happen otherwise
 * <tr><td>{@code cleanup.policy} <td>{@code delete} <td>Compaction would remove records
 * <tr><td>{@code retention.ms}, {@code retention.bytes} <td>{@code -1} <td>Kafka would delete records that no snapshot
 *     covers
 * <tr><td>{@code unclean.leader.election.enable} <td>{@code false} <td>A broker that lacks records could become the
 *     leader
 * <tr><td>the replication factor <td>at least the address's {@code replication} <td>Losing one broker could lose a
 *     confirmed record
 * <tr><td>{@code min.insync.replicas} <td>more than half of the address's {@code replication} <td>Losing one broker
 *     could lose a confirmed record
 * <tr><td>{@code message.timestamp.type} <td>{@code LogAppendTime} <td>Timestamps would come from the clients' clocks
 * <tr><td>{@code max.message.bytes} <td>at least 1048588. Locker creates topics with 8388608 <td>A client's concurrent
 *     requests would not fit into one record
 * <tr><td>{@code compression.type} <td>{@code producer}, {@code uncompressed} or {@code gzip} <td>The {@code locker}
 *     command could not read the topic, because it lacks the other codecs
 * </table>
 *
 * <p>If either topic has an unsafe setting, the client refuses to open, and its error shows the command that corrects
 * the setting.
 *
 * <p>The {@code locker} command leaves out the compression libraries zstd, lz4 and snappy, which saves 9.6 MB.
 *
 * <h2>Outages</h2>
 *
 * <p>If the client uses TLS and the broker does not, or the reverse, the client reports that Kafka cannot be reached.
 *
 * <p>If only some brokers have wrong {@code advertised.listeners}, the errors look as if those brokers were down.
 *
 * <p>If the active controller fails together with a partition's leader, {@code broker.session.timeout.ms} starts again,
 * and the outage is longer.
 *
 * <p>While a partition has fewer than {@code min.insync.replicas} replicas in sync, no client can acquire, release or
 * renew its locks.
 *
 * <p>If the only broker freezes, clients can lose their holds even if it resumes before their leases end, because it
 * then needs more time to regain its partitions.
 *
 * <p>A client loses its locks if a broker fails and its lease is shorter than {@code broker.session.timeout.ms}. To use
 * such short leases, lower {@code broker.session.timeout.ms} on the controllers. Keep it at least twice as long as the
 * brokers' {@code broker.heartbeat.interval.ms}, which is 2 s by default.
 *
 * <h2>A loss of data</h2>
 *
 * <p>If the topics are deleted, clients create both again, with the former number of partitions. If you create the
 * topics yourself with another number of partitions, restart the clients.
 *
 * <p>If the last records are lost, clients continue with tokens above all that they have seen. If the lost records span
 * more than {@code keep}, clients report that the log's first entries are lost. Then stop all clients, and delete both
 * topics.
 *
 * <p>If you delete a topic while clients run, and the brokers have {@code auto.create.topics.enable}, Kafka recreates
 * the topic with unsafe default settings. A client with the permissions {@code Create} and {@code Delete} replaces it
 * with a safe topic, unless somebody else has configured it or written to it. Otherwise clients refuse the topic, and
 * you must correct its settings.
 */
@NullMarked
package io.locker.kafka;

import org.jspecify.annotations.NullMarked;
