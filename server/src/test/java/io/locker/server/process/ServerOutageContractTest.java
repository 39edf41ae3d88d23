package io.locker.server.process;

import io.locker.server.NodeAddress;
import io.locker.server.remote.SecuredNode;
import io.locker.server.remote.TestCluster;
import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.ReplicatedServer;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The outage contract on Locker's own server. */
@Tag("slow")
final class ServerOutageContractTest extends OutageContract {
    @TempDir
    private static Path folder;

    @AutoClose
    private @Nullable SecuredNode secured;

    /** While it reconnects, a client dials a silent node a second time. */
    @Override
    protected int connectionLimit() {
        return 2;
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        secured = new SecuredNode(folder);
        return Optional.of(secured.login());
    }

    @Override
    protected ServerLaunchConfig server() {
        return new LockerNodeLaunchConfig();
    }

    @Override
    protected Optional<ReplicatedServer> startReplicated() {
        // The proxy needs its server on 127.0.0.1.
        List<NodeAddress> nodes = List.of(TestCluster.freeAddress(), TestCluster.freeAddress());
        ProcessCluster cluster = ProcessCluster.start(
                nodes.stream().map(self -> ProcessCluster.member(self, nodes)).toList());
        TestServer leader = cluster.node(cluster.leader());
        return Optional.of(new ReplicatedServer(leader.url(), leader, List.of(cluster.node(cluster.follower()))));
    }

    @Override
    protected Optional<OutageCluster> startCluster() {
        ProcessCluster cluster = ProcessCluster.start(3);
        return Optional.of(new OutageCluster(
                cluster.uri(), () -> cluster.node(cluster.leader()).freeze(), cluster::close));
    }
}
