package io.locker.redis.topology;

import io.locker.redis.connection.RedisConnection;

/**
 * A connection to the primary.
 *
 * @param wire the connection, which belongs to whoever has asked for it
 * @param replicaAck waits for replicas to confirm this connection's writes
 */
public record FoundPrimary(RedisConnection wire, RedisServerInfo server, RedisReplicaAck replicaAck) {}
