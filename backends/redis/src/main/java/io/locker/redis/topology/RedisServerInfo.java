package io.locker.redis.topology;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A server's description of itself, in the fields of its INFO reply. */
public record RedisServerInfo(HostPort node, Map<String, String> facts) {
    /** The first major version with sharded pub/sub channels. */
    private static final int SHARDED_CHANNELS = 7;

    /** Reads the text of INFO. */
    public static RedisServerInfo of(HostPort node, String info) {
        Map<String, String> facts = new HashMap<>();
        info.lines().forEach(line -> {
            int colon = line.indexOf(':');
            if (colon > 0) {
                facts.put(line.substring(0, colon), line.substring(colon + 1).strip());
            }
        });
        return new RedisServerInfo(node, facts);
    }

    private String fact(String name) {
        return facts.getOrDefault(name, "");
    }

    boolean isPrimary() {
        return !fact("role").equals("slave");
    }

    /** Returns the identity of the server's process, unless the server does not answer INFO. */
    public Optional<String> runId() {
        return Optional.ofNullable(facts.get("run_id"));
    }

    /** Returns whether a client can tell this process from a successor. Some services give all the run ID 0. */
    public boolean tellsIdentity() {
        return fact("run_id").chars().anyMatch(digit -> digit != '0');
    }

    /** Returns how long after this reply the server has surely been up for a time; zero if it hides its uptime. */
    public Duration timeUntilUpFor(Duration uptime) {
        String seconds = fact("uptime_in_seconds");
        String clock = fact("server_time_usec");
        if (!seconds.matches("[0-9]{1,18}")) {
            return Duration.ZERO;
        }
        // Redis subtracts whole seconds, so it may have started at the very end of the first one.
        long micros = clock.matches("[0-9]{1,18}") ? Long.parseLong(clock) % 1_000_000 : 0;
        Duration left = uptime.minusSeconds(Long.parseLong(seconds) - 1).minusNanos(micros * 1_000);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Without INFO there is no run ID, and only the address can be compared. */
    boolean isSameProcess(RedisServerInfo other) {
        return node.equals(other.node) && fact("run_id").equals(other.fact("run_id"));
    }

    public boolean isCluster() {
        return fact("redis_mode").equals("cluster") || fact("server_mode").equals("cluster");
    }

    /** Returns whether the server persists writes in an append-only file. */
    public boolean writesLog() {
        return fact("aof_enabled").equals("1");
    }

    /** Returns whether wake-ups use sharded channels, which a cluster does not broadcast to all nodes. */
    public boolean hasShardedChannels() {
        // Valkey reports 7.2 in this field, for compatibility with Redis clients.
        String major = fact("redis_version").split("\\.", 2)[0];
        return isCluster() && major.matches("[0-9]{1,3}") && Integer.parseInt(major) >= SHARDED_CHANNELS;
    }

    /**
     * Refuses a server that may evict keys when its memory is full, because a lost session can give a lock two holders.
     */
    void demandNoEviction(boolean allowed) {
        String policy = fact("maxmemory_policy");
        if (!allowed && !policy.equals("noeviction")) {
            throw BackendUnavailableException.lasting(
                    "Redis may evict locks when its memory is full; set maxmemory-policy to noeviction or, if the"
                            + " policy cannot be changed, add allowEviction=true to the address to accept the risk."
                            + " address=" + node
                            + " maxmemory-policy=" + (policy.isEmpty() ? "not told" : policy),
                    null);
        }
    }
}
