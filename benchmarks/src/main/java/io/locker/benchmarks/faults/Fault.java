package io.locker.benchmarks.faults;

import java.time.Duration;

/** The faults of the matrix. */
enum Fault {
    RESET("reset", Target.NETWORK),
    SILENT_DROP("silent drop", Target.NETWORK),
    REQUESTS_DROPPED("requests dropped, 20 s", Target.NETWORK),
    REPLIES_DROPPED("replies dropped, 20 s", Target.NETWORK),
    STALL("network stall, 20 s", Target.NETWORK),
    LONG_STALL("stall beyond the lease", Target.NETWORK),
    SERVER_STALL("server stall, 20 s", Target.SERVER),
    PAUSE("client pause, 20 s", Target.PROCESS),
    KILL("holder killed", Target.PROCESS),
    RESTART("server restart", Target.SERVER),
    LEADER_KILLED("leader killed", Target.CLUSTER),
    LEADER_FROZEN("leader frozen", Target.CLUSTER),
    LEADER_PARTITIONED("leader partitioned", Target.CLUSTER),
    ALL_PARTITIONED("all partitioned, 20 s", Target.CLUSTER),
    ROLLING_RESTART("rolling restart", Target.CLUSTER);

    /** The length of the faults that a hold with the default lease should outlast. */
    static final Duration OUTAGE = Duration.ofSeconds(20);

    /** A network fault hits one client. The others hit all clients of the process, server or cluster at once. */
    enum Target {
        NETWORK,
        PROCESS,
        SERVER,
        CLUSTER
    }

    final String title;
    final Target target;

    Fault(String title, Target target) {
        this.title = title;
        this.target = target;
    }

    /** Returns whether a victim's hold can survive this fault. Otherwise it must end. */
    boolean sparesHolds() {
        return this != KILL && this != LONG_STALL;
    }

    /** Returns whether a victim's wait can survive this fault. */
    boolean sparesWaiters() {
        return this != KILL;
    }
}
