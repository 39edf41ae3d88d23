package io.locker.benchmarks.faults;

import io.locker.benchmarks.cluster.Deployment;
import io.locker.benchmarks.cluster.PeerNetwork;
import io.locker.benchmarks.faults.Fault.Target;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Injects the faults of a replicated set-up, one at a time. For use by one thread. */
final class Failover {
    /** How long a failover manager takes to react, where the servers do not elect a leader themselves. */
    private static final Duration DETECTION_TIME = Duration.ofSeconds(10);

    private final Deployment servers;

    /** Longer than the lease, so that only a new leader can save a hold. */
    private final Duration absence;

    private boolean leaderHasChanged;

    Failover(Deployment servers, Duration lease) {
        this.servers = servers;
        absence = lease.plusSeconds(10);
    }

    static boolean applies(Fault fault, FaultSetup replicated) {
        return (fault == Fault.LEADER_PARTITIONED || fault == Fault.ALL_PARTITIONED)
                ? replicated.canBePartitioned()
                : fault.target == Target.CLUSTER;
    }

    /** Returns when the fault has ended, and the set-up is healthy again. */
    void inject(Fault fault) {
        TestServer leader = servers.leader();
        switch (fault) {
            case LEADER_KILLED -> takeOut(leader, leader::kill);
            case LEADER_FROZEN -> takeOut(leader, leader::freeze);
            case LEADER_PARTITIONED -> isolate(List.of(leader), absence);
            case ALL_PARTITIONED -> isolate(servers.servers(), Fault.OUTAGE);
            case ROLLING_RESTART -> restartInTurn(leader);
            default -> throw new IllegalArgumentException("This fault needs a single server. fault=" + fault);
        }
        servers.awaitHealthy();
        leaderHasChanged = !servers.leader().equals(leader);
    }

    private void isolate(List<TestServer> isolated, Duration time) {
        PeerNetwork network = servers.network().orElseThrow();
        network.partition(servers.servers(), isolated);
        Await.letPass(time);
        network.heal();
    }

    private void takeOut(TestServer leader, Runnable fault) {
        long began = System.nanoTime();
        fault.run();
        Await.letPass(DETECTION_TIME.minusNanos(System.nanoTime() - began));
        servers.promoteStandby();
        Await.letPass(absence.minusNanos(System.nanoTime() - began));
        servers.bringBack(leader);
    }

    private void restartInTurn(TestServer leader) {
        for (TestServer server : servers.servers().stream()
                .sorted(Comparator.comparing(leader::equals))
                .toList()) {
            servers.awaitHealthy();
            servers.shutDown(server);
            server.restart();
        }
    }

    /** Returns whether the last fault has left another server as the leader. */
    boolean leaderHasChanged() {
        return leaderHasChanged;
    }
}
