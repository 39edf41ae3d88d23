package io.locker.mongodb;

import io.locker.testkit.VersionedOutageContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;

/** The published outage contract on a replica set with one member. */
@Tag("ci")
final class MongoVersionedOutageTest extends VersionedOutageContract {
    private final TestServer server = TestServers.shared(MongoLaunchConfig.PLAIN);

    @Override
    protected InetSocketAddress server() {
        return InetSocketAddress.createUnresolved("127.0.0.1", server.port());
    }

    @Override
    protected VersionedStoreSubject createSubject(int port) {
        return new MongoTestStore("mongodb://127.0.0.1:" + port);
    }
}
