package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.cluster.Deployment;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.List;

/** The primary of a database is killed, and a standby that lags is promoted. */
enum DatabaseFault implements Fault {
    POSTGRESQL,
    MARIADB;

    @Override
    public List<Library> libraries() {
        return switch (this) {
            case POSTGRESQL -> Library.lockerWithAndWithoutPause(Competitor.LOCKER_POSTGRESQL, "schema");
            case MARIADB -> Library.lockerWithAndWithoutPause(Competitor.LOCKER_MYSQL, "prefix");
        };
    }

    /** All clients reconnect at about the same time, so a holder with short steps stops before the next grant. */
    @Override
    public Duration step() {
        return Duration.ofSeconds(1);
    }

    @Override
    public Deployment deploy() {
        return switch (this) {
            case POSTGRESQL -> new PostgresPair();
            case MARIADB -> new MariaDbPair();
        };
    }

    @Override
    public void inject(Deployment servers, Runnable duringLag) {
        TestServer primary = servers.leader();
        ((DatabasePair) servers).cutOffStandby();
        duringLag.run();
        // Holds must outlast the outage, so the promotion does not wait until the dead processes are reaped.
        primary.pids().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        servers.promoteStandby();
        primary.kill();
        servers.bringBack(primary);
    }
}
