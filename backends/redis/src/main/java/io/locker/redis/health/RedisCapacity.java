package io.locker.redis.health;

import io.locker.internal.hosts.ConnectionLimit;
import io.locker.redis.topology.RedisServerInfo;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.util.List;
import java.util.stream.Stream;

/** Checks what the primary's reply to {@code INFO} says about its memory, its connections and its disk. */
final class RedisCapacity {
    private static final int FULL_PERCENT = 90;

    private final RedisServerInfo server;
    private final Checkup checkup;

    RedisCapacity(RedisServerInfo server, Checkup checkup) {
        this.server = server;
        this.checkup = checkup;
    }

    /** Runs the checks. The limit on connections is empty if the server does not reveal it. */
    void examine(String maxClients) {
        ConnectionLimit connections =
                new ConnectionLimit("maxclients", number("connected_clients"), RedisMembers.number(maxClients));
        boolean isKnown = connections.used() > 0 && connections.limit() > 0;
        if (isKnown) {
            connections.examine(checkup);
        } else {
            checkup.notExamined(Question.SPACE, "Redis does not report its limit on connections.");
        }
        examineLastWrites();
        examineEviction(isKnown ? connections.fields() : "");
    }

    private void examineLastWrites() {
        List<String> failed = Stream.of("rdb_last_bgsave_status", "aof_last_bgrewrite_status", "aof_last_write_status")
                .filter(status -> fact(status).equals("err"))
                .toList();
        if (!failed.isEmpty()) {
            checkup.finding(
                    Check.CAPACITY,
                    "Redis has failed to write to its disk, and may refuse new locks. failed=" + failed,
                    Guarantee.PROGRESS,
                    "Look for the cause in the server's log, such as a full disk or too little memory for a fork.");
        }
    }

    private void examineEviction(String connections) {
        String policy = fact("maxmemory_policy");
        String fields = " maxmemory-policy=" + policy + " maxmemory=" + fact("maxmemory");
        Checkup deletion = checkup.about(Question.DELETION);
        if (policy.isEmpty()) {
            deletion.notChecked(Check.CAPACITY, "Redis does not report its eviction policy.");
        } else if (!policy.equals("noeviction")) {
            deletion.finding(
                    Check.CAPACITY,
                    "Redis evicts keys at its memory limit, and an evicted lock can get a second holder." + fields,
                    Guarantee.LINEARIZABLE,
                    "Set maxmemory-policy noeviction. If a hosted service does not allow that, add allowEviction=true"
                            + " to the address, and protect the resource with a guard.");
        } else {
            deletion.sound(Check.CAPACITY, "The primary is set not to evict keys." + fields);
            checkup.notExamined(
                    Question.DELETION, "The replicas' settings, and who may run DEL or FLUSHALL, were not examined.");
            examineMemory(fields + " used_memory=" + fact("used_memory"), connections);
        }
    }

    private void examineMemory(String fields, String connections) {
        long limit = number("maxmemory");
        long machine = number("total_system_memory");
        if (limit <= 0 || number("used_memory") < 0) {
            checkup.leaveOpen(Question.SPACE, "Redis reports no memory limit, and does not show its free disk space.");
        } else if (number("used_memory") * 100 >= limit * FULL_PERCENT) {
            checkup.finding(
                    Check.CAPACITY,
                    "Redis is near its memory limit, at which it refuses new locks." + fields,
                    Guarantee.PROGRESS,
                    "Raise maxmemory, or delete other data.");
        } else if (machine > 0 && limit > machine) {
            checkup.leaveOpen(
                    Question.SPACE,
                    "The memory limit exceeds the machine's memory." + fields + " total_system_memory=" + machine);
        } else {
            checkup.sound(Check.CAPACITY, "The primary has room below its memory limit." + fields + connections);
            checkup.notExamined(
                    Question.SPACE,
                    "The disk, the machine's free memory, and the limits on the size of requests and on clients'"
                            + " buffers were not examined.");
        }
    }

    private String fact(String name) {
        return server.facts().getOrDefault(name, "");
    }

    private long number(String name) {
        return RedisMembers.number(fact(name));
    }
}
