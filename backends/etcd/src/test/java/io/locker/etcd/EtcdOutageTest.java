package io.locker.etcd;

import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.ReplicatedServer;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class EtcdOutageTest extends OutageContract {
    @Override
    protected ServerLaunchConfig server() {
        return new EtcdLaunchConfig(List.of(), 0, List.of());
    }

    /** One connection, and the one that it replaces until its requests have timed out. */
    @Override
    protected int connectionLimit() {
        return 2;
    }

    @Override
    protected Optional<ReplicatedServer> startReplicated() {
        return Optional.of(ReplicatedServer.of(EtcdTestStore.startCluster(2)));
    }

    @Override
    protected Optional<OutageCluster> startCluster() {
        return Optional.of(OutageCluster.of(EtcdTestStore.startCluster(3)));
    }
}
