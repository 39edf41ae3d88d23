package io.locker.zookeeper;

import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.ReplicatedServer;
import io.locker.testsupport.outage.StuckLock;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class ZooKeeperOutageTest extends OutageContract {
    @Override
    protected ServerLaunchConfig server() {
        return ZooKeeperLaunchConfig.PLAIN;
    }

    /** The first client creates the root, which only its identity may then use. */
    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        String address = server.url().replace("://", "://app@") + "/" + UUID.randomUUID();
        return Optional.of(new PasswordLogin(address, server.port(), "secret"));
    }

    /** One connection, and the one that it replaces until its requests have timed out. */
    @Override
    protected int connectionLimit() {
        return 2;
    }

    @Override
    protected Optional<ReplicatedServer> startReplicated() {
        return Optional.of(ReplicatedServer.of(ZooKeeperTestStore.startCluster(2)));
    }

    @Override
    protected Optional<OutageCluster> startCluster() {
        return Optional.of(OutageCluster.of(ZooKeeperTestStore.startCluster(3)));
    }

    /** Twice the request timeout, as with the defaults. */
    @Override
    protected String allowingSilence(String address, Duration timeout) {
        return address + "?sessionTimeout=" + timeout.multipliedBy(2).toMillis();
    }

    /** The lock's znode may only be read, so its marker cannot be deleted. */
    @Override
    protected Optional<StuckLock.Fault> stuckLock(TestServer server) {
        return Optional.of(name -> {
            ZooKeeperTestStore console = new ZooKeeperTestStore(server.url());
            console.client().setACL("/locker/locks/" + name, Ids.READ_ACL_UNSAFE, -1);
            return console;
        });
    }
}
