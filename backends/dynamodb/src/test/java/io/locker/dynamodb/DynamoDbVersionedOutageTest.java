package io.locker.dynamodb;

import io.locker.testkit.VersionedOutageContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;

/** The published outage contract on dynalite. */
@Tag("ci")
final class DynamoDbVersionedOutageTest extends VersionedOutageContract {
    private final TestServer server = TestServers.shared(DynaliteLaunchConfig.PLAIN);

    @Override
    protected InetSocketAddress server() {
        return InetSocketAddress.createUnresolved("127.0.0.1", server.port());
    }

    @Override
    protected VersionedStoreSubject createSubject(int port) {
        return new DynamoDbTestStore(port);
    }
}
