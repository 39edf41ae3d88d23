package io.locker.jdbc.portable;

import io.locker.testkit.VersionedOutageContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;

/** The published outage contract on an H2 server. */
@Tag("ci")
final class H2VersionedOutageTest extends VersionedOutageContract {
    private final TestServer server = TestServers.shared(new H2LaunchConfig());

    @Override
    protected InetSocketAddress server() {
        return InetSocketAddress.createUnresolved("127.0.0.1", server.port());
    }

    @Override
    protected VersionedStoreSubject createSubject(int port) {
        return TestDatabase.at(server.url().replace(":" + server.port(), ":" + port));
    }
}
