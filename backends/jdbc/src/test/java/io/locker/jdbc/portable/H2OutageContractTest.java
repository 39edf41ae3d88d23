package io.locker.jdbc.portable;

import io.locker.testkit.Await;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.StuckLock;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The outage contract on an H2 server, whose driver ignores JDBC's network timeout and cannot abort a connection. */
@Tag("slow")
final class H2OutageContractTest extends OutageContract {
    private static final int COLLECTIONS = 5;

    @Override
    protected ServerLaunchConfig server() {
        return new H2LaunchConfig();
    }

    /** A batch must not rely on H2's own limit, which applications often raise. */
    @Override
    protected String address(TestServer server) {
        return server.url() + ";LOCK_TIMEOUT=60000";
    }

    /** A killed H2 2.5 can lack its last commits, even with {@code WRITE_DELAY=0}. */
    @Override
    protected boolean keepsWritesWhenKilled() {
        return false;
    }

    /** Four for requests and three for heartbeats, and one that is being closed. */
    @Override
    protected int connectionLimit() {
        return 8;
    }

    /** H2's driver leaves the socket of a login that timed out to the garbage collector. */
    @Override
    protected int openConnections(TestServer server, FaultProxy proxy) {
        for (int tries = 0; tries < COLLECTIONS && proxy.openConnections() > connectionLimit(); tries++) {
            System.gc();
            Await.letPass(Duration.ofMillis(100));
        }
        return proxy.openConnections();
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        TestDatabase.at(server.url()).run("create user rotated password 'secret' admin");
        return Optional.of(new PasswordLogin(server.url() + "?locker.user=rotated", server.port(), "secret"));
    }

    /** The client checks a connection after an idle second. */
    @Override
    protected void closeIdleConnections(TestServer server, FaultProxy proxy) {
        proxy.cut();
        Await.letPass(Duration.ofSeconds(1));
    }

    /** The database's own driver opens the connections. */
    @Override
    protected boolean acceptsAnyHostName() {
        return false;
    }

    @Override
    protected Optional<StuckLock.Fault> stuckLock(TestServer server) {
        return Optional.of(name -> StuckLock.inTransaction(
                DriverManager.getConnection(server.url()),
                "select 1 from locker_item where item_key >= X'6c' and item_key < X'6d' for update"));
    }
}
